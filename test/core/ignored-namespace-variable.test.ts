import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import Redlock from "../../packages/sdk/compat/redlock/index.ts";
import Redlock4 from "../../packages/sdk/compat/redlock-4/index.ts";
import { Lock } from "../../packages/sdk/compat/upstash-lock/index.ts";
import {
  createLocks,
  foundQuorum,
  lockedIfPossible,
  quorumStore,
  restStore,
  type Store,
} from "../../packages/sdk/core/index.ts";
import { createMutexes } from "../../packages/sdk/core/mutex/index.ts";
import { createCron, createOnce, storeCommands } from "../../packages/sdk/cron/index.ts";
import { cloudflareCron } from "../../packages/sdk/cron/platforms/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { idempotent } from "../../packages/sdk/http/index.ts";
import { durableObjectStore } from "../../packages/sdk/stores/durable-object/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { createLockManager } from "../../packages/sdk/web-locks/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

const REJECTION = { code: "invalid-argument", message: expect.stringContaining("HOLDFAST_NAMESPACE is set") };
const ctx = { waitUntil() {} };
const work = vi.fn(() => "done");
const handler = () => new Response(work());
const trigger = () => ({ cron: "* * * * *", scheduledTime: Date.now() });
const post = (key: string) =>
  new Request("https://shop.example/orders", {
    method: "POST",
    headers: { "idempotency-key": key, authorization: "Bearer ada" },
  });

/** Each entry creates a client, and returns a function that makes one call with it. */
const CLIENTS: Record<string, (store: Store) => (name: string) => Promise<unknown>> = {
  acquire: (store) => createLocks({ store }).acquire,
  list: (store) => () => createLocks({ store }).list(),
  "holdfast/mutex": (store) => createMutexes({ store }).tryAcquire,
  lockedIfPossible: (store) => (name) => lockedIfPossible(createLocks({ store }), name, work),
  "Web Locks": (store) => (name) => createLockManager(createLocks({ store })).request(name, work),
  isFirst: (store) => (name) => isFirst(name, { store, forMs: 1000 }),
  storeCommands: (store) => (job) =>
    storeCommands(store).look({ tasks: [{ job, occurrence: "a" }], results: false }, {}),
  once(store) {
    const once = createOnce({ store });
    return (name) => once(name, work);
  },
  cron(store) {
    const cron = createCron({ store });
    return (job) => cron.run({ job, occurrence: "a" }, work);
  },
  cloudflareCron: (store) => (job) => cloudflareCron(job, work, { store })(trigger(), {}, ctx),
  idempotent(store) {
    const route = idempotent((_request: Request) => handler(), { store, scope: () => "ann" });
    return (name) => route(post(name));
  },
  Lock: (redis) => (id) => new Lock({ id, redis }).acquire(),
  Redlock: (store) => (name) => new Redlock([store]).acquire([name], 5000),
  "Redlock 4": (store) => async (name) => new Redlock4([store]).lock(name, 5000),
};

beforeEach(() => {
  vi.stubEnv("HOLDFAST_NAMESPACE", "shop");
  work.mockClear();
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

onEveryEngine("a client whose database is set in code", (f) => {
  const fetchSpy = vi.fn<typeof fetch>((input, init) => fetch(input, init));
  const createStore = () => restStore({ url: f.gateway.url, token: TOKEN, fetch: fetchSpy });
  beforeEach(() => void fetchSpy.mockClear());

  it.each(Object.entries(CLIENTS))(
    "%s rejects every call without a request while HOLDFAST_NAMESPACE is set",
    async (_, createClient) => {
      const call = createClient(createStore());
      for (const name of [f.name(), f.name()]) await expect(call(name)).rejects.toMatchObject(REJECTION);
      expect(fetchSpy).not.toHaveBeenCalled();
      expect(work).not.toHaveBeenCalled();

      vi.stubEnv("HOLDFAST_NAMESPACE", undefined);
      await call(f.name());
      expect(fetchSpy).toHaveBeenCalled();
    },
  );

  it("rejects on a quorum or a Durable Object without a request", async () => {
    const binding = { idFromName: vi.fn(), get: vi.fn() };
    const quorum = quorumStore([createStore(), createStore(), createStore()]);
    for (const store of [quorum, durableObjectStore(binding as never)]) {
      const locks = createLocks({ store });
      await expect(locks.acquire("a")).rejects.toMatchObject(REJECTION);
      await expect(locks.acquireAll(["a", "b"])).rejects.toMatchObject(REJECTION);
      await expect(locks.forceRelease("a")).rejects.toMatchObject(REJECTION);
      await expect(locks.list()).rejects.toMatchObject(REJECTION);
      await locks.close();
    }
    expect(fetchSpy).not.toHaveBeenCalled();
    expect(binding.get).not.toHaveBeenCalled();
  });

  it("foundQuorum, a quorum's health, and the lock service reject without a request", async () => {
    const nodes = [createStore(), createStore(), createStore()];
    await expect(foundQuorum(nodes)).rejects.toMatchObject(REJECTION);
    await expect(quorumStore(nodes).health()).rejects.toMatchObject(REJECTION);
    expect(fetchSpy).not.toHaveBeenCalled();

    const options = { redis: { url: f.gateway.url, token: TOKEN }, operatorKey: "an-operator-key-for-tests" };
    const init = { headers: { authorization: `Bearer ${options.operatorKey}` } };
    const refused = await lockService(options).request("/v1/locks/a", init);
    expect(await refused.json()).toMatchObject({ code: "misconfigured", detail: REJECTION.message });
    const accepted = await lockService({ ...options, namespace: "shop" }).request("/v1/locks/a", init);
    expect(accepted.status).toBe(200);

    vi.stubEnv("HOLDFAST_NAMESPACE", undefined);
    const inWorker = await lockService(() => options).request("/v1/locks/a", init, {
      HOLDFAST_NAMESPACE: "staging",
    });
    expect(await inWorker.json()).toMatchObject({ code: "misconfigured" });
  });

  it("uses a store's inherited members", async () => {
    vi.stubEnv("HOLDFAST_NAMESPACE", undefined);
    const { defaultNamespace: _, ...storeWithoutLua } = memoryStore();
    expect(await createLocks({ store: Object.create(storeWithoutLua) }).request("a", work)).toBe("done");
  });

  it("says that only production should keep the default namespace", async () => {
    await expect(createLocks({ store: createStore() }).acquire("a")).rejects.toThrow(
      /the namespace option.*"holdfast" in production only/,
    );
    await expect(new Lock({ id: "a", redis: createStore() }).acquire()).rejects.toThrow(
      "createLocks({ store, namespace })",
    );
  });

  it("works if it has a namespace option, or if the variable names the default", async () => {
    expect(await createLocks({ store: createStore(), namespace: "holdfast" }).request(f.name(), work)).toBe(
      "done",
    );
    vi.stubEnv("HOLDFAST_NAMESPACE", "holdfast");
    expect(await createLocks({ store: createStore() }).request(f.name(), work)).toBe("done");
  });

  it("rejects if the variable is loaded after the client is created, but not after its first call", async () => {
    vi.stubEnv("HOLDFAST_NAMESPACE", undefined);
    const [unused, used] = [createLocks({ store: createStore() }), createLocks({ store: createStore() })];
    const lease = await used.acquire(f.name());
    vi.stubEnv("HOLDFAST_NAMESPACE", "shop");
    await expect(unused.acquire(f.name())).rejects.toMatchObject(REJECTION);
    expect(await lease.release()).toBe("released");
  });

  describe.each([
    ["a store", createStore],
    ["a store function", () => createStore],
  ])("with %s, if the variable is only in a Worker's env", (_, storeOption) => {
    const env = { HOLDFAST_NAMESPACE: "staging" };
    beforeEach(() => void vi.stubEnv("HOLDFAST_NAMESPACE", undefined));

    it("cloudflareCron rejects", async () => {
      const scheduled = cloudflareCron(f.name(), work, { store: storeOption() });
      await expect(scheduled(trigger(), env, ctx)).rejects.toMatchObject(REJECTION);
      await scheduled(trigger(), {}, ctx);
      expect(work).toHaveBeenCalledOnce();
    });

    it("idempotent rejects", async () => {
      const route = idempotent((..._args: [Request, object, typeof ctx]) => handler(), {
        store: storeOption(),
        scope: () => "ann",
      });
      await expect(route(post(f.name()), env, ctx)).rejects.toMatchObject(REJECTION);
      await route(post(f.name()), {}, ctx);
      expect(work).toHaveBeenCalledOnce();
    });
  });

  it("rejects in a Worker whose variables are in process.env", async () => {
    vi.stubGlobal(
      "WebSocketPair",
      class {
        0 = { readyState: 1 };
      },
    );
    const locks = createLocks({ store: createStore(), ...ctx });
    await expect(locks.acquire(f.name())).rejects.toMatchObject(REJECTION);
  });
});

it("a memory store works while HOLDFAST_NAMESPACE is set, even through a wrapper", async () => {
  for (const store of [memoryStore(), { ...memoryStore() }, durableObjectStore(memoryStore())])
    expect(await createLocks({ store }).request("a", work)).toBe("done");
});
