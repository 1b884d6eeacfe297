import { Hono, type MiddlewareHandler } from "hono";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createLocks, type LockEvent, quorumStore } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { cloudflareCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { idempotency, lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import type { DurableObjectStub } from "../../../packages/sdk/stores/durable-object/cloudflare-types.ts";
import {
  durableObjectStore,
  type HoldfastBinding,
} from "../../../packages/sdk/stores/durable-object/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { callObject, forwardingBinding } from "./support/node-to-workerd-binding.ts";
import { callInWorker, objectControls, START_MS } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();
const real = forwardingBinding(runtime, { now: () => START_MS });

const POST = { method: "POST", headers: { "idempotency-key": "1", authorization: "Bearer ada" } };
const invalid = (text: string) => ({ code: "invalid-argument", message: expect.stringContaining(text) });

/**
 * Local workerd is never overloaded, so the first stubs mimic Cloudflare's: they reject with these errors and stay
 * broken.
 */
function failingAtFirst(...errors: (object | undefined)[]) {
  const counts = { stubs: 0, calls: 0 };
  const get = (id: never): DurableObjectStub => {
    const error = errors[counts.stubs++];
    return {
      fetch(url, init) {
        counts.calls++;
        return error ? Promise.reject(error) : (real.get(id) as DurableObjectStub).fetch(url, init);
      },
    };
  };
  return { counts, store: durableObjectStore({ idFromName: real.idFromName, get }) };
}

const objectError = (message: string, flags = {}) => Object.assign(new Error(message), flags);

describe("a failed Durable Object call", () => {
  it("is retried on a new stub after a retryable error or an object reset, emitting retried each time", async () => {
    const { counts, store } = failingAtFirst(
      objectError("Network connection lost.", { retryable: true }),
      objectError("Durable Object reset because its code was updated.", { durableObjectReset: true }),
    );
    const events: LockEvent[] = [];
    const lease = await createLocks({ store, onEvent: (event) => events.push(event) }).acquire("retried");
    expect(counts).toEqual({ stubs: 3, calls: 3 });
    const retried = { names: ["retried"], during: "acquire", reason: "network" };
    expect(events.filter(({ type }) => type === "retried")).toMatchObject([retried, retried]);
    await lease.release();
  });

  it("is retried after an internal error that isn't marked retryable, so the cron job still runs", async () => {
    const { store } = failingAtFirst(objectError("internal error; reference = 7r2kq"));
    const report = vi.fn();
    const trigger = { cron: "0 3 * * *", scheduledTime: Date.UTC(2026, 0, 1, 3), noRetry() {} };
    await cloudflareCron("report", report, { store })(trigger, {}, { waitUntil() {} });
    expect(report).toHaveBeenCalledOnce();
  });

  it("isn't retried if the object is overloaded, even if the error is retryable and waitMs is set", async () => {
    const cause = objectError("Durable Object is overloaded.", { overloaded: true, retryable: true });
    const { store } = failingAtFirst(cause);
    const sent: string[] = [];
    const run: typeof store.run = (script, keys, args, options) =>
      store.run(script, keys, args, { ...options, onSend: () => sent.push(script.name) });
    await expect(
      createLocks({ store: { ...store, run } }).acquire("busy", { waitMs: 30_000 }),
    ).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringContaining("overloaded"),
      cause,
    });
    expect(sent.filter((name) => name === "acquire")).toHaveLength(1);
  });

  it("doesn't flood an overloaded object: 120 failing calls in a minute send fewer than 200 requests", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const fetch = vi.fn(() => Promise.reject(objectError("Too many requests queued.", { overloaded: true })));
    const binding = { idFromName: String, get: () => ({ fetch }) };
    for (let second = 0; second < 60; second++) {
      // As in a Worker that creates its store in each request.
      const store = durableObjectStore(binding);
      const calls = [createOnce({ store })("key", () => {}), createLocks({ store }).acquire("name")];
      await Promise.all(calls.map((call) => expect(call).rejects.toThrow("overloaded")));
      await vi.advanceTimersByTimeAsync(1000);
    }
    expect(fetch.mock.calls.length).toBeGreaterThan(30);
    expect(fetch.mock.calls.length).toBeLessThan(200);
  });

  it("doesn't block calls to other objects if one object is overloaded", async () => {
    const { store } = failingAtFirst(objectError("Too many requests queued.", { overloaded: true }));
    await expect(createLocks({ store }).inspect("name")).rejects.toThrow("overloaded");
    expect(await createLocks({ store, namespace: "calm" }).inspect("name")).toMatchObject({ held: false });
  });

  it("doesn't lose a once result if the object becomes overloaded after the function starts", async () => {
    const cause = objectError("Durable Object is overloaded.", { overloaded: true });
    const once = createOnce({ store: failingAtFirst(undefined, cause).store });
    expect(await once("overloaded", () => "first")).toMatchObject({ result: "first" });
    const again = await once("overloaded", () => "second", { waitMs: 30_000 });
    expect(again).toMatchObject({ result: "first" });
  });

  it.each([
    ["Too many subrequests.", { code: "unavailable" }],
    ["database or disk is full: SQLITE_FULL", { code: "refused", reason: "out-of-memory" }],
  ])('is not retried after the error "%s"', async (message, expected) => {
    const { counts, store } = failingAtFirst(objectError(message));
    await expect(createLocks({ store }).inspect("name")).rejects.toMatchObject({
      ...expected,
      message: expect.stringContaining(message),
    });
    expect(counts.calls).toBe(1);
  });
});

describe.each([
  ["generating too much load on Durable Objects", {}],
  ["doing too many concurrent storage operations", {}],
  ["generating too much load on Durable Objects", { overloaded: true }],
])("the error that the account is %s, with flags %j", (problem, flags) => {
  const cause = objectError(`Your account is ${problem}. Please back off and try again later.`, flags);

  function alwaysFailing() {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const fetch = vi.fn(() => Promise.reject(cause));
    return { fetch, store: durableObjectStore({ idFromName: String, get: () => ({ fetch }) }) };
  }

  it.each(["acquire", "tryAcquire"] as const)("is retried by %s", async (method) => {
    const { counts, store } = failingAtFirst(cause);
    const lease = await createLocks({ store })[method]("account");
    expect(counts.calls).toBe(2);
    expect(await lease?.release()).toBe("released");
  });

  it("is reported as unavailable when the wait ends, without advice to shard", async () => {
    const locks = createLocks({ store: alwaysFailing().store });
    const failure = locks.acquire("name", { waitMs: 3000 }).catch((error) => error);
    await vi.advanceTimersByTimeAsync(60_000);
    const { code, message } = await failure;
    expect([code, message]).toEqual(["unavailable", expect.stringContaining(problem)]);
    expect(message).not.toContain("shard");
  });

  it("doesn't cause a flood: 60 waiting calls in a minute send fewer than 100 requests", async () => {
    const { fetch, store } = alwaysFailing();
    for (let second = 0; second < 60; second++) {
      createLocks({ store })
        .acquire("name", { waitMs: 30_000 })
        .catch(() => {});
      await vi.advanceTimersByTimeAsync(1000);
    }
    expect(fetch.mock.calls.length).toBeGreaterThan(30);
    expect(fetch.mock.calls.length).toBeLessThan(100);
  });
});

it("once rejects with code refused and reason quota if the account's spending cap is exceeded", async () => {
  const cause = objectError("Exceeded the account's spending cap for Durable Objects.", { overloaded: true });
  const store = durableObjectStore({
    idFromName: String,
    get: () => ({ fetch: () => Promise.reject(cause) }),
  });
  await expect(createOnce({ store })("key", () => {})).rejects.toMatchObject({
    code: "refused",
    reason: "quota",
    message: expect.stringContaining(`${cause.message} Raise the cap.`),
  });
});

describe("an exhausted free-tier quota", () => {
  const usedUp = (what: string, flags = {}) =>
    objectError(`Exceeded allowed ${what} in Durable Objects free tier.`, flags);

  it.each([
    usedUp("rows written"),
    usedUp("rows read", { retryable: true, durableObjectReset: true }),
    usedUp("volume of requests", { overloaded: true }),
  ])("rejects calls with code refused and reason quota, without retrying: $message", async (cause) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const fetch = vi.fn(() => Promise.reject(cause));
    const store = durableObjectStore({ idFromName: String, get: () => ({ fetch }) });
    const work = vi.fn();
    const calls = [
      () => createOnce({ store })("key", work),
      () => createLocks({ store }).request("name", work),
      () => createCron({ store }).run({ job: "report", occurrence: "first" }, work),
    ];
    for (const call of calls) {
      fetch.mockClear();
      const failure = call().catch((error: unknown) => error);
      await vi.advanceTimersByTimeAsync(120_000);
      expect(await failure).toMatchObject({ code: "refused", reason: "quota", cause });
      // A second request may be sent to withdraw the run's start.
      expect(fetch.mock.calls.length).toBeLessThanOrEqual(2);
    }
    expect(work).not.toHaveBeenCalled();
  });

  it("doesn't fail an acquire if the lease is stored and only setting the alarm fails", async () => {
    const object = objectControls(runtime, "last-row", { now: () => START_MS });
    const locks = createLocks({ store: durableObjectStore(real), namespace: "last-row" });
    await object.refuseNextAlarm(usedUp("rows written").message);
    const lease = await locks.acquire("name");
    expect(await object.look()).toMatchObject({ rows: 1, alarmAt: null });
    await lease.release();
    expect((await object.look()).alarmAt).toBeGreaterThan(START_MS);
  });
});

describe("the Durable Object binding", () => {
  it("works if it points to the HoldfastObject class", async () => {
    expect(await callInWorker(runtime, "inspectWith", "HOLDFAST")).toMatchObject({
      name: "name",
      held: false,
    });
  });

  it("works across requests for locks, once, idempotent, and cloudflareCron when used at module scope", async () => {
    const callEach = () => callObject(runtime, { method: "callEach", args: [], now: START_MS });
    const first = ["lock", "once", "idempotent", "cron"];
    expect(await callEach()).toEqual(first);
    expect(await callEach()).toEqual([...first, "lock"]);
  });

  it.each([
    ["Missing", "such as env.HOLDFAST, but got undefined"],
    ["stub", "such as env.HOLDFAST, but got something else"],
    ["Counter", "must point to the HoldfastObject class"],
    ["WithoutFetch", "must point to the HoldfastObject class"],
    ["WithoutSqlite", "with SQLite storage"],
  ])(
    "rejects an invalid binding (%s) with an error that shows the required configuration",
    async (binding, problem) => {
      const error = await callInWorker(runtime, "inspectWith", binding).catch((error: unknown) => error);
      expect(error).toMatchObject(invalid(problem));
      expect(error).toMatchObject(
        invalid('"HoldfastObject": { "type": "durable-object", "storage": "sqlite" }'),
      );
      expect(error).toMatchObject(invalid('"new_sqlite_classes": ["HoldfastObject"]'));
    },
  );

  it("rejects with unavailable and names the likely cause if the main module doesn't export the class", async () => {
    await expect(callInWorker(runtime, "inspectWith", "NotExported")).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringMatching(/internal error.*does not export the HoldfastObject class.*script_name/),
    });
  });

  it("the error suggests durableObjectStore(env.HOLDFAST) if env has the binding but no store is passed", async () => {
    const [env, ctx] = [{ HOLDFAST: real }, { waitUntil() {} }];
    const order = idempotent((_request: Request, _env: object, _ctx: object) => new Response(), {
      scope: () => "ann",
    });
    const calls = [
      () => createLocks({ env }).acquire("name"),
      () => cloudflareCron("report", () => {})({ cron: "0 3 * * *", scheduledTime: 0 }, env, ctx),
      () => order(new Request("https://shop.invalid/", POST), env, ctx),
    ];
    for (const call of calls)
      await expect(call()).rejects.toMatchObject(
        invalid("pass durableObjectStore(env.HOLDFAST) as the store option"),
      );
  });

  describe.each(["cloudflareCron", "idempotent"])("passed incorrectly to %s", (wrapper) => {
    async function callWith(options: object) {
      const [env, ctx] = [{ HOLDFAST: real }, { waitUntil() {} }];
      if (wrapper === "cloudflareCron")
        return cloudflareCron("report", () => {}, options)({ cron: "0 3 * * *", scheduledTime: 0 }, env, ctx);
      const order = idempotent((_request: Request, _env: object, _ctx: object) => new Response(), {
        ...options,
        scope: () => "ann",
      });
      return order(new Request("https://shop.invalid/", POST), env, ctx);
    }
    type Env = { HOLDFAST: HoldfastBinding };

    it.each([
      [
        "passed directly as the store option",
        { store: real },
        "For this binding, use durableObjectStore(env.HOLDFAST)",
      ],
      [
        "returned directly by the store function",
        { store: (_: unknown, env: Env) => env.HOLDFAST },
        "For this binding, use durableObjectStore(env.HOLDFAST)",
      ],
      [
        "read from the store function's first argument",
        { store: (env: Env) => durableObjectStore(env.HOLDFAST) },
        "gets env as its second argument",
      ],
      ["only in env (says no database was found)", {}, `${wrapper} found no database`],
      [
        "only in env (suggests a store function)",
        {},
        "{ store: (_, env) => durableObjectStore(env.HOLDFAST) }",
      ],
    ])("the error explains the mistake if the binding is %s", async (_, options, advice) => {
      await expect(callWith(options)).rejects.toMatchObject(invalid(advice));
    });
  });

  it.each([
    ["idempotency", () => idempotency({ scope: () => "ann" })],
    ["lockRoute", () => lockRoute("order", () => new Response())],
  ])(
    "Hono's %s middleware suggests a store function using c.env if no store is passed",
    async (name, middleware) => {
      vi.stubGlobal("WebSocketPair", class {});
      onTestFinished(() => void vi.unstubAllGlobals());
      const app = new Hono()
        .use(middleware() as MiddlewareHandler)
        .onError((error, c) => c.text(error.message, 500));
      const answer = await (await app.request("/", POST, { HOLDFAST: real })).text();
      expect(answer).toContain(`${name} found no database`);
      expect(answer).toContain("{ store: (c) => durableObjectStore(c.env.HOLDFAST) }");
    },
  );

  it("can be replaced by memoryStore() in Node tests, as the missing-binding error suggests", async () => {
    const env = { HOLDFAST: memoryStore() };
    await createLocks({ store: durableObjectStore(env.HOLDFAST) }).request("name", async () => {
      expect(await createLocks({ store: durableObjectStore(env.HOLDFAST) }).tryAcquire("name")).toBeNull();
    });
    const missing = createLocks({ store: durableObjectStore(undefined as never) });
    await expect(missing.acquire("name")).rejects.toMatchObject(
      invalid("replace the binding in env with a memoryStore()"),
    );
  });

  it("can be undefined when the store is created, but any other invalid value throws immediately", () => {
    const create = (binding: unknown) => () => durableObjectStore(binding as HoldfastBinding);
    expect(create(undefined)).not.toThrow();
    for (const wrong of [null, "HOLDFAST", { HOLDFAST: real }])
      expect(create(wrong)).toThrow(expect.objectContaining(invalid("such as env.HOLDFAST")));
  });
});

it("transactions, Lua scripts, quorums, and lockService reject a Durable Object store without calling it", async () => {
  const { counts, store } = failingAtFirst();
  await expect(createLocks({ store }).transaction("name", [], () => [])).rejects.toMatchObject(
    invalid("needs a single Redis database"),
  );
  const script = { name: "mine", source: "return 1", digest: "", keyLockingDigest: "" };
  await expect(store.run(script, [], [])).rejects.toMatchObject(invalid("need Redis"));
  const nodes = [store, failingAtFirst().store, failingAtFirst().store];
  await expect(createLocks({ store: quorumStore(nodes) }).tryAcquire("name")).rejects.toThrow("need Redis");
  // @ts-expect-error The service takes no store.
  expect(() => lockService({ store, operatorKey: "k".repeat(32) })).toThrow("redis.url");
  expect(counts.calls).toBe(0);
});
