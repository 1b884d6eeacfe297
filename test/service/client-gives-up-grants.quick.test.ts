import { expect, it } from "vitest";
import { withAttemptId } from "../support/multi-lock-attempt-id.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, useVirtualService } from "./virtual-service.ts";

const { startInstance } = useVirtualService();
const NAMES = ["a", "b"];

it("P1 doesn't return a grant that releaseAll withdrew while it was being confirmed", async () => {
  const service = await startInstance("one database");
  const holder = await clientOf(service).acquire("a");
  let hasGivenUp = false;
  const client = clientOf({
    async fetch(request) {
      const response = await service.fetch(request);
      if (hasGivenUp || !request.url.endsWith("/acquire") || response.status !== 200) return response;
      hasGivenUp = true;
      return client.releaseAll().then(() => response);
    },
  });
  const waiting = client.acquire("a");
  await sleep(1000);
  await holder.release();
  const { fence } = await waiting;
  expect(hasGivenUp).toBe(true);
  expect((await clientOf(service).inspect("a")).holders).toMatchObject([{ fence }]);
});

it("gives a waiting acquireAll its locks after releaseAll, without leaving a reservation to expire", async () => {
  const service = await startInstance("one database");
  const holder = await clientOf(service).acquire("b");
  const client = clientOf(service);
  const waiting = client.acquireAll(NAMES, { lockDelayMs: 15_000 });
  await sleep(1000);
  await client.releaseAll();
  await holder.release();
  expect((await waiting).names).toEqual(NAMES);
});

it.each(["its withdrawal fails", "its client closes"])(
  "P1 spares a retry's lease after a multi-lock call with the same ID stops waiting and %s",
  async (ending) => {
    const service = await startInstance("one database");
    const holder = await clientOf(service).acquire("b");
    const lateRequests: Request[] = [];
    let isDown = false;
    const client = clientOf({
      fetch: (request) => (isDown && lateRequests.push(request) ? dropRequest() : service.fetch(request)),
    });
    const controller = new AbortController();
    const failing = client
      .acquireAll(NAMES, withAttemptId("order-42", { signal: controller.signal }))
      .catch(() => {});
    await sleep(1000);
    isDown = true;
    if (ending === "its withdrawal fails") await Promise.all([controller.abort(), failing]);
    await Promise.all([client.close().catch(() => {}), failing]);

    await holder.release();
    await clientOf(service).acquireAll(NAMES, withAttemptId("order-42"));
    expect(lateRequests).not.toEqual([]);
    for (const request of lateRequests.splice(0)) await service.fetch(request);
    for (const name of NAMES) expect(await clientOf(service).tryAcquire(name)).toBeNull();
  },
);

it("releases a lease on close, although another call with its ID failed to extend it", async () => {
  const service = await startInstance("one database");
  const controller = new AbortController();
  let isSlow = false;
  const client = clientOf({
    async fetch(request) {
      const response = await service.fetch(request);
      if (isSlow && request.url.endsWith("/acquire")) await sleep(1200);
      else if (isSlow) controller.abort();
      return response;
    },
  });
  const options = { attemptId: "order-42", ttlMs: 10_000 };
  await client.acquire("a", options);
  isSlow = true;
  await expect(client.acquire("a", { ...options, signal: controller.signal })).rejects.toThrow();
  await client.close();
  expect((await clientOf(service).inspect("a")).held).toBe(false);
});

it.each([
  ["a prompt", 0],
  ["a slow", 1200],
])(
  "keeps %s retry's lease until close, although the first call's withdrawal ends later",
  async (_, delayMs) => {
    const service = await startInstance("one database");
    let isDown = true;
    let isAdopted = false;
    const client = clientOf({
      async fetch(request) {
        if (request.url.endsWith("/withdraw") && !isAdopted) return dropRequest();
        const response = await service.fetch(request);
        if (isDown) return dropRequest();
        if (request.url.endsWith("/withdraw")) return sleep(delayMs / 2).then(() => response);
        if (!isAdopted) await sleep(delayMs);
        isAdopted = true;
        return response;
      },
    });
    const options = { attemptId: "order-42", ttlMs: 10_000 };
    await expect(client.tryAcquire("a", options)).rejects.toMatchObject({ code: "unavailable" });
    isDown = false;
    expect(await client.tryAcquire("a", options)).not.toBeNull();
    await sleep(5000);
    expect((await clientOf(service).inspect("a")).held).toBe(true);
    await client.close({ until: AbortSignal.abort() });
    expect((await clientOf(service).inspect("a")).held).toBe(false);
  },
);
