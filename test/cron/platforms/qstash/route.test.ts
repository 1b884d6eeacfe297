import { once } from "node:events";
import { type Context, Hono } from "hono";
import { HTTPException } from "hono/http-exception";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Store } from "../../../../packages/sdk/core/index.ts";
import { createCron } from "../../../../packages/sdk/cron/index.ts";
import {
  answerFor,
  fromQStash,
  type QStashOptions,
  withQStash,
} from "../../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../../../support/fixture.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { timedWork } from "../slow-job-stub.ts";
import { BODY, KEYS, ROUTE_URL, signedRequest } from "./signed-request.ts";

const CRON_SECRET = "0123456789abcdef";
const QUEUE = { overlap: "queue" } as const;
type Route = (request: Request) => Promise<Response>;

/** The status that QStash sees. Frameworks turn an error into a 500. */
const send = async (route: Route, id: string) =>
  route(await signedRequest(id)).then(
    ({ status }) => status,
    () => 500,
  );

onEveryEngine("withQStash", (f) => {
  let env: Record<string, string>;
  beforeEach(() => {
    const database = { UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN };
    env = { ...KEYS, ...database, CRON_SECRET, HOLDFAST_NAMESPACE: f.name() };
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
    for (const level of ["info", "warn", "error"] as const)
      vi.spyOn(console, level).mockImplementation(() => {});
  });
  afterEach(() => {
    f.gateway.faults.clear();
    vi.unstubAllEnvs().unstubAllGlobals().restoreAllMocks();
  });
  const dropRequests = () =>
    f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });

  it("processes each message once, one at a time, under the given job name", async () => {
    const { work, counts } = timedWork(1000);
    const route = withQStash("report", work, QUEUE);
    expect(await Promise.all(["a", "a", "b", "a"].map((id) => send(route, id)))).toEqual([
      200, 200, 200, 200,
    ]);
    expect([await send(route, "b"), counts]).toEqual([200, { runs: 2, peakConcurrency: 1 }]);
    expect((await createCron().status()).jobs).toMatchObject([{ job: "report" }]);
  });

  it("passes the request, its body, request.run, and extra arguments to the handler, and returns its response", async () => {
    const [request, params, response] = [
      await signedRequest("msg_1"),
      {},
      new Response(null, { status: 201 }),
    ];
    let signal: AbortSignal | undefined;
    const route = withQStash(
      "report",
      async (given, second: object) => {
        expect([given === request, second === params, await given.text()]).toEqual([true, true, BODY]);
        expect(given.run).toMatchObject({ job: "report", occurrence: "msg_1", attempt: 1 });
        signal = given.run.signal;
        return response;
      },
      QUEUE,
    );
    expect(await route(request, params)).toBe(response);
    // A streaming response may still be using the signal.
    expect(signal?.aborted).toBe(false);
  });

  it("runs the handler once for each extra run's name, under the same lock as messages", async () => {
    const { work, counts } = timedWork(1000);
    const route = withQStash("report", work, QUEUE);
    const extraRun = (name: string) =>
      new Request(ROUTE_URL, {
        headers: { authorization: `Bearer ${CRON_SECRET}`, "holdfast-extra-run": name },
      });
    const requests = [await signedRequest("msg_1"), ...["a", "b", "b", "c"].map(extraRun)];
    await Promise.all(requests.map((request) => route(request)));
    expect(counts).toEqual({ runs: 4, peakConcurrency: 1 });
  });

  it.each([304, 400, 404, 429, 500])(
    "runs the handler again on redelivery if it returned status %i",
    async (status) => {
      const handler = vi.fn().mockReturnValueOnce(new Response(null, { status }));
      const route = withQStash("report", handler, QUEUE);
      expect([await send(route, "a"), await send(route, "a"), await send(route, "a")]).toEqual([
        status,
        200,
        200,
      ]);
      expect(handler).toHaveBeenCalledTimes(2);
    },
  );

  it.each([
    ["an error", new Error("no email")],
    ["Next's notFound()", Object.assign(new Error(), { digest: "NEXT_HTTP_ERROR_FALLBACK;404" })],
    ["a 404 response", new Response(null, { status: 404 })],
  ])("rethrows %s from the handler and runs the handler again on redelivery", async (_, thrown) => {
    const handler = vi.fn().mockRejectedValueOnce(thrown);
    const route = withQStash("report", handler, QUEUE);
    await expect(route(await signedRequest("a"))).rejects.toBe(thrown);
    expect([await send(route, "a"), handler.mock.calls.length]).toEqual([200, 2]);
  });

  const nextRedirect = Object.assign(new Error(), { digest: "NEXT_REDIRECT;replace;/login;307;" });
  const setRedirect = (c: Context) => Object.assign(c, { res: c.redirect("/login") });
  it.each<[string, (c: Context) => unknown]>([
    ["returns a redirect", (c) => c.redirect("/login", 303)],
    ["throws a redirect", () => Promise.reject(Response.redirect(ROUTE_URL, 308))],
    [
      "throws Hono's HTTPException",
      (c) => Promise.reject(new HTTPException(301, { res: c.redirect("/login", 301) })),
    ],
    ["calls Next's redirect()", () => Promise.reject(nextRedirect)],
    ["sets c.res to a redirect", (c) => void setRedirect(c)],
    [
      "sets c.res to a redirect and returns a 404",
      (c) => setRedirect(c) && new Response(null, { status: 404 }),
    ],
    ["sets c.res to a redirect and throws one", (c) => setRedirect(c) && Promise.reject(nextRedirect)],
  ])("responds with 500, and runs the handler again on redelivery, if it %s", async (_, redirect) => {
    const handler = vi.fn<(c: Context) => unknown>().mockImplementationOnce(redirect);
    const app = new Hono().post("*", withQStash<Context>("report", handler, QUEUE));
    const response = await app.request(await signedRequest("a"));
    expect([response.status, response.headers.get("location")]).toEqual([500, null]);
    expect(await response.json()).toMatchObject({ outcome: "failed" });
    expect([(await app.request(await signedRequest("a"))).status, handler.mock.calls.length]).toEqual([
      200, 2,
    ]);
  });

  it("makes one attempt per delivery and stops running the handler at the attempts limit", async () => {
    const handler = vi.fn().mockRejectedValue(new Error("no email"));
    const route = withQStash("report", handler, { ...QUEUE, attempts: 2 });
    for (const calls of [1, 2, 2])
      expect([await send(route, "a"), handler.mock.calls.length]).toEqual([500, calls]);
  });

  it("returns 503 if the store is down before the handler runs, but 200 if it goes down afterward", async () => {
    const handler = vi.fn(() => void dropRequests());
    const route = withQStash("report", handler, QUEUE);
    dropRequests();
    expect([await send(route, "a"), handler.mock.calls.length]).toEqual([503, 0]);
    f.gateway.faults.clear();
    expect([await send(route, "a"), handler.mock.calls.length]).toEqual([200, 1]);
  });

  it("takes the job name from a function, which it calls only for verified requests", async () => {
    const jobs: string[] = [];
    const name = vi.fn((request: Request) => new URL(request.url).searchParams.get("job"));
    const route = withQStash<Request, [env: object]>(name, ({ run }, _env) => void jobs.push(run.job), QUEUE);
    const statuses = [(await route(new Request(ROUTE_URL), {})).status];
    expect(name).not.toHaveBeenCalled();
    for (const query of ["?job=a", "?job=b", "?job=a", ""])
      statuses.push((await route(await signedRequest("m", { url: ROUTE_URL + query }), {})).status);
    expect(statuses).toEqual([401, 200, 200, 200, 400]);
    expect(jobs).toEqual(["a", "b"]);
  });

  it("uses the store that a store function returns, and calls it only for a verified request", async () => {
    vi.unstubAllEnvs();
    const handler = vi.fn();
    const seen: Request[] = [];
    const route = withQStash("report", (_request, _env: { STORE: Store }, _ctx: object) => handler(), {
      ...QUEUE,
      store: (request, { STORE }) => {
        seen.push(request);
        return STORE;
      },
    });
    const [first, second] = [memoryStore(), memoryStore()];
    const post = async (request: Request, STORE: Store) =>
      (await route(request, { ...env, STORE }, { waitUntil() {} })).status;
    expect([await post(new Request(ROUTE_URL), first), seen]).toEqual([401, []]);
    for (const store of [first, first, second]) expect(await post(await signedRequest("a"), store)).toBe(200);
    expect([handler.mock.calls.length, seen.length]).toEqual([2, 3]);
    expect((await createCron({ store: second }).status()).jobs).toMatchObject([{ job: "report" }]);
  });

  it("returns 500 instead of using the default database if a store function returns no store", async () => {
    const handler = vi.fn();
    const route = withQStash("report", handler, { ...QUEUE, store: () => undefined as never });
    expect([await send(route, "a"), handler.mock.calls.length]).toEqual([500, 0]);
  });

  it.each(["a store", "a store function"])(
    "reads the signing keys from the env option if the store option is %s",
    async (kind) => {
      vi.unstubAllEnvs();
      const store = memoryStore();
      const route = withQStash("report", vi.fn(), {
        ...QUEUE,
        env,
        store: kind === "a store" ? store : () => store,
      });
      expect(await send(route, "a")).toBe(200);
      expect((await createCron({ store }).status()).jobs).toMatchObject([{ job: "report" }]);
    },
  );

  it("passes a store function's error to the framework without calling the handler", async () => {
    const [handler, error] = [vi.fn(), new Error("no binding")];
    const store = () => {
      throw error;
    };
    await expect(withQStash("report", handler, { ...QUEUE, store })(await signedRequest("a"))).rejects.toBe(
      error,
    );
    expect(handler).not.toHaveBeenCalled();
  });

  it("treats a callable store object as a store instead of calling it", async () => {
    const store = Object.assign(vi.fn(), memoryStore());
    expect(await send(withQStash("report", vi.fn(), { ...QUEUE, store }), "a")).toBe(200);
    expect(store).not.toHaveBeenCalled();
  });

  it.each<Partial<QStashOptions>>([{}, { waitMs: 100 }, { lockAtMostForMs: 2 * MINUTE_MS }])(
    "aborts run.signal about 1 second before Vercel's deadline with options %j",
    async (options) => {
      const deadline = new Date(Date.now() + MINUTE_MS);
      vi.stubGlobal(Symbol.for("@vercel/request-context"), {
        get: () => ({ deadline: deadline.toISOString() }),
      });
      await send(
        withQStash("report", ({ run }) => once(run.signal, "abort"), { ...QUEUE, ...options }),
        "a",
      );
      expect((deadline.getTime() - Date.now()) / 1000).toBeCloseTo(1, 0);
    },
  );

  it.each(["with", "without"])(
    "accepts a lockAtLeastForMs of two hours %s a Vercel deadline",
    async (kind) => {
      const deadline = new Date(Date.now() + 5 * MINUTE_MS).toISOString();
      if (kind === "with")
        vi.stubGlobal(Symbol.for("@vercel/request-context"), { get: () => ({ deadline }) });
      const handler = vi.fn();
      const route = withQStash("report", handler, { overlap: "skip", lockAtLeastForMs: 120 * MINUTE_MS });
      expect(await send(route, "a")).toBe(200);
      const { headers } = await route(await signedRequest("b"));
      expect(Number(headers.get("retry-after"))).toBeGreaterThan(119 * 60);
      expect(handler).toHaveBeenCalledOnce();
    },
  );

  describe("while the job is already running", () => {
    async function whileRunning(
      ms: number,
      options: Partial<QStashOptions>,
      act: (route: Route) => Promise<void>,
    ) {
      const started = Promise.withResolvers<void>();
      const work = vi.fn().mockImplementationOnce(() => Promise.all([started.resolve(), sleep(ms)]));
      const route = withQStash("report", work, { ...QUEUE, ...options });
      const first = send(route, "first");
      await started.promise;
      await act(route);
      expect(await first).toBe(200);
    }
    async function retryAfter(route: Route, id: string, retried: number | string = 0): Promise<number> {
      const response = await route(
        await signedRequest(id, { headers: { "upstash-retried": String(retried) } }),
      );
      return response.status === 503 ? Number(response.headers.get("retry-after")) : 0;
    }

    it.each(["first", "second"])(
      "sets Retry-After so that three retries of the %s message continue past a 29-minute run",
      (id) =>
        whileRunning(29 * MINUTE_MS, { ttlMs: 10 * MINUTE_MS }, async (route) => {
          const delays: number[] = [];
          for (const retried of [0, 1, 2, 3]) {
            delays.push(await retryAfter(route, id, retried));
            await sleep((delays.at(-1) ?? 0) * 1000);
          }
          expect(delays).toEqual([61, 301, expect.toSatisfy((s) => s > 1000 && s <= 1501), 0]);
        }),
    );

    it("gives each rejected message a different Retry-After delay", () =>
      whileRunning(MINUTE_MS, { waitMs: 0 }, async (route) => {
        const delays = [await retryAfter(route, "a"), await retryAfter(route, "b", "many")];
        expect(delays).toEqual([61, 121]);
      }));
  });

  it("skips messages already run by cron.run with fromQStash, and vice versa, if the job is the schedule ID", async () => {
    const work = vi.fn();
    const terms = {
      overlap: "queue",
      waitMs: 60_000,
      lockAtMostForMs: 240_000,
      throwOnFailure: false,
    } as const;
    const recipe: Route = async (request) =>
      answerFor(await createCron().run({ ...fromQStash(request, "report"), ...terms }, work));
    const route = withQStash("scd_1", work, { ...QUEUE, schedule: "0 3 * * *" });
    const statuses = [
      await send(recipe, "a"),
      await send(route, "a"),
      await send(route, "b"),
      await send(recipe, "b"),
    ];
    expect([statuses, work.mock.calls.length]).toEqual([[200, 200, 200, 200], 2]);
  });

  describe("in Hono", () => {
    const handler = vi.fn(async (c: Context & { run: { occurrence: string } }) =>
      c.text(`${c.run.occurrence} ${(await c.req.json<{ to: string }>()).to}`),
    );
    const route = withQStash<Context>("report", handler, QUEUE);
    beforeEach(() => void handler.mockClear());

    it.each([false, true])(
      "verifies the body and runs the handler once (body already read by middleware: %s)",
      async (readsBody) => {
        const app = new Hono()
          .use(async (c, next) => {
            if (readsBody) await c.req.json();
            await next();
          })
          .post("/api/report", route);
        expect((await app.fetch(await signedRequest("a", { claims: { body: "" } }))).status).toBe(401);
        expect(await (await app.fetch(await signedRequest("a", { body: '{ "to": "Zoë" }' }))).text()).toBe(
          "a Zoë",
        );
        expect(await (await app.fetch(await signedRequest("a"))).json()).toMatchObject({
          outcome: "skipped",
        });
        expect(handler).toHaveBeenCalledOnce();
      },
    );

    it.each(["handler", "middleware"])(
      "runs again on redelivery if the wrapped %s leaves an error response in c.res",
      async (kind) => {
        const statuses = [500, 404, 201];
        const respond = () => new Response(null, { status: statuses.shift() ?? 418 });
        const wrapped = withQStash<Context, [next: () => Promise<void>]>(
          "report",
          async (c, next) => {
            if (kind === "middleware") await next();
            else c.res = respond();
          },
          QUEUE,
        );
        const app = new Hono().use(wrapped).post("/api/report", respond);
        for (const status of [500, 404, 201, 200])
          expect((await app.fetch(await signedRequest("a"))).status).toBe(status);
      },
    );

    it("passes the context to a store function", async () => {
      const STORE = memoryStore();
      const handler = withQStash<Context>("report", vi.fn(), { ...QUEUE, store: (c) => c.env.STORE });
      const response = await new Hono()
        .post("/api/report", handler)
        .fetch(await signedRequest("a"), { STORE });
      expect(response.status).toBe(200);
      expect((await createCron({ store: STORE }).status()).jobs).toMatchObject([{ job: "report" }]);
    });

    it("uses a Worker's env and waitUntil", async () => {
      vi.unstubAllEnvs();
      const ctx = { waitUntil: vi.fn(), passThroughOnException() {}, props: {} };
      const response = await new Hono().post("/api/report", route).fetch(await signedRequest("a"), env, ctx);
      expect(await response.text()).toBe("a Zoë");
      expect(ctx.waitUntil).toHaveBeenCalled();
    });
  });

  it("throws a descriptive error if the body was already read or the argument isn't a Request", async () => {
    const route = withQStash("report", vi.fn(), QUEUE);
    const request = await signedRequest("a");
    await request.text();
    await expect(route(request)).rejects.toThrow("already read");
    await expect(route({ headers: {} } as never)).rejects.toThrow("needs a Request");
  });
});

it.each([
  { backoff: { firstMs: 1 } },
  { url: 1 },
  { onMissed() {} },
  { overlap: "wait" },
  { force: true },
  { lockAtLeastForMs: 86_400_001 },
])("withQStash throws at creation for the invalid option %o", (options) => {
  expect(() => withQStash("report", () => {}, { ...QUEUE, ...options } as never)).toThrow(
    Object.keys(options).join(),
  );
});

it.each([undefined, {}, { overlap: undefined }])(
  "withQStash requires overlap if its options are %o",
  (options) => {
    expect(() => withQStash("report", () => {}, options as never)).toThrow(/needs overlap.*"allow".*"queue"/);
  },
);
