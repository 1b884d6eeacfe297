import { describe, expect, it } from "vitest";
import { createLocks, type Locks } from "../../packages/sdk/core/index.ts";
import { OPERATOR_KEY } from "../../packages/service/server/test-service.ts";
import { withAttemptId } from "../support/multi-lock-attempt-id.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import {
  clientOf,
  createApiKey,
  dropRequest,
  type Instance,
  isExtension,
  useVirtualService,
} from "./virtual-service.ts";

const { startInstance, connect, singleNode } = useVirtualService();
const ATTEMPT_ID = "order-42";
const ttlMs = 10_000;
const SLOW_REPLY_MS = 1200;

describe("a call that's aborted while it extends a slow grant", () => {
  /** Delays every grant, and aborts the signal once an extension has been executed. */
  function abortDuringExtension(service: Instance, token = OPERATOR_KEY) {
    const controller = new AbortController();
    const abort = () => sleep(50).then(() => controller.abort());
    const run: Instance["store"]["run"] = async (script, ...args) => {
      const reply = await service.store.run(script, ...args);
      if (script.name.startsWith("acquire")) await sleep(SLOW_REPLY_MS);
      if (script.name === "extend") await abort().then(() => controller.signal.throwIfAborted());
      return reply;
    };
    async function fetch(request: Request): Promise<Response> {
      const response = await service.fetch(request);
      if (request.url.endsWith("/acquire")) await sleep(SLOW_REPLY_MS);
      if (isExtension(request)) await abort().then(dropRequest);
      return response;
    }
    return {
      signal: controller.signal,
      "the SDK": createLocks({ store: { ...service.store, run } }),
      "a wrapper that forwards only run": createLocks({ store: { run } }),
      "the client": clientOf({ fetch }, { token }),
    };
  }

  const METHODS: Readonly<Record<string, (locks: Locks, signal: AbortSignal) => Promise<unknown>>> = {
    acquire: (locks, signal) => locks.acquire("a", { signal, ttlMs }),
    tryAcquire: (locks, signal) => locks.tryAcquire("a", { signal, ttlMs }),
    acquireAll: (locks, signal) => locks.acquireAll(["a", "b"], { signal, ttlMs }),
    campaign: (locks, signal) => locks.election("a").campaign({ signal, ttlMs }),
  };

  describe.each(["the SDK", "a wrapper that forwards only run", "the client"] as const)(
    "through %s",
    (route) => {
      it.each(Object.entries(METHODS))("frees every vote if %s generated the ID", async (_, call) => {
        const service = await startInstance("a quorum");
        const { signal, [route]: locks } = abortDuringExtension(service, await createApiKey(service));
        await expect(call(locks, signal)).rejects.toMatchObject({ name: "AbortError" });
        await sleep(500);
        for (const node of [0, 1, 2])
          for (const name of ["a", "b"]) expect((await singleNode(node).inspect(name)).holders).toEqual([]);
      });
    },
  );

  it.each([{ names: ["a"] }, { names: ["a", "b"] }])(
    "P1 leaves $names to a retry with its own ID, even when its client closes",
    async ({ names }) => {
      const service = await startInstance("a quorum");
      const { signal, "the client": client } = abortDuringExtension(service);
      await expect(client.acquireAll(names, withAttemptId(ATTEMPT_ID, { signal, ttlMs }))).rejects.toThrow();
      await sleep(500);
      await clientOf(service).acquireAll(names, withAttemptId(ATTEMPT_ID));
      await client.close();
      expect(await connect().locks.tryAcquire("a")).toBeNull();
    },
  );

  it.each([
    ["P1 spares a retry's lease", true],
    ["frees the lock", false],
  ])("%s if its client closes before the withdrawal succeeds", async (_, isRetried) => {
    const service = await startInstance("one database");
    const controller = new AbortController();
    let isClosing = false;
    const client = clientOf({
      async fetch(request) {
        if (isExtension(request)) controller.abort();
        if (controller.signal.aborted && !isClosing) return dropRequest();
        const response = await service.fetch(request);
        return isClosing ? response : sleep(SLOW_REPLY_MS).then(() => response);
      },
    });
    await expect(
      client.acquire("a", { attemptId: ATTEMPT_ID, signal: controller.signal, ttlMs }),
    ).rejects.toThrow();
    if (isRetried) await clientOf(service).acquire("a", { attemptId: ATTEMPT_ID });
    await sleep(500);
    isClosing = true;
    await client.close();
    expect((await clientOf(service).inspect("a")).held).toBe(isRetried);
  });

  it.each(["one database", "a quorum"] as const)(
    "P1 spares a retry's lease on %s if its client closes during the extension",
    async (store) => {
      const service = await startInstance(store);
      const lateRequests: Request[] = [];
      let hasGrant = false;
      const client = clientOf({
        async fetch(request) {
          if (isExtension(request)) client.close().catch(() => {});
          else if (hasGrant) lateRequests.push(request);
          if (hasGrant) return dropRequest();
          hasGrant = true;
          return (await Promise.all([service.fetch(request), sleep(SLOW_REPLY_MS)]))[0];
        },
      });
      await expect(client.acquire("a", { attemptId: ATTEMPT_ID, ttlMs })).rejects.toThrow();
      await clientOf(service).acquire("a", { attemptId: ATTEMPT_ID });
      await sleep(500);
      expect(lateRequests).not.toEqual([]);
      for (const request of lateRequests.splice(0)) await service.fetch(request);
      expect(await clientOf(service).tryAcquire("a")).toBeNull();
    },
  );

  it("frees the locks of many calls whose releases are batched", async () => {
    const { signal, "a wrapper that forwards only run": locks } = abortDuringExtension(
      await startInstance("a quorum"),
    );
    const names = Array.from({ length: 20 }, (_, i) => `lock-${i}`);
    await Promise.all(names.map((name) => expect(locks.acquire(name, { signal, ttlMs })).rejects.toThrow()));
    await sleep(1000);
    for (const name of names) expect((await connect().locks.inspect(name)).held).toBe(false);
  });
});
