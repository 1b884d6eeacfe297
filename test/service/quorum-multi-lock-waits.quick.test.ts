import { beforeEach, describe, expect, it, type Mock, vi } from "vitest";
import type { Client } from "../../packages/sdk/client/index.ts";
import type { LockEvent } from "../../packages/sdk/core/index.ts";
import { withAttemptId } from "../support/multi-lock-attempt-id.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, type Instance, useVirtualService } from "./virtual-service.ts";

const { startInstance, connect, singleNode } = useVirtualService();
const NAMES = ["a", "b", "c"];
const TIMEOUT = { code: "timeout" };

async function expectNoVotes(): Promise<void> {
  // A release only waits for a majority.
  await sleep(1000);
  for (const node of [0, 1, 2])
    for (const name of NAMES) expect((await singleNode(node).inspect(name)).holders).toEqual([]);
}

describe.each(NAMES)("acquireAll through a quorum service, while %s is held", (busyName) => {
  let client: Client;
  let fetchService: Mock<Instance["fetch"]>;
  let releaseBusyLock: () => Promise<unknown>;

  beforeEach(async () => {
    const service = await startInstance("a quorum");
    // The holder lacks the last node's vote, so every poll wins that vote and has to withdraw it.
    const rivalVote = await singleNode(2).acquire(busyName);
    const holder = await clientOf(service).acquire(busyName, { ttlMs: 60_000 });
    await sleep(1000);
    await rivalVote.release();
    releaseBusyLock = () => holder.release();
    fetchService = vi.fn((request) => sleep(10).then(() => service.fetch(request)));
    client = clientOf({ fetch: fetchService });
  });

  it.each([
    ["default options", {}],
    ["its own attempt ID", withAttemptId("attempt-of-mine")],
    ["maxRequests: 2", { maxRequests: 2 }],
  ])("gets the locks if it's released just before the wait ends, with %s", async (_, options) => {
    const [lease] = await Promise.all([
      client.acquireAll(NAMES, { ...options, waitMs: 8000 }),
      sleep(7900).then(releaseBusyLock),
    ]);
    expect(await lease.release()).toBe("released");
    await expectNoVotes();
  });

  it.each(["granted", "timeout", "aborted"])(
    "reports its wait once if the outcome is %s",
    async (outcome) => {
      const events: LockEvent[] = [];
      const controller = new AbortController();
      const observedClient = clientOf(
        { fetch: fetchService },
        { onEvent: (event) => void events.push(event) },
      );
      const settled = Promise.allSettled([observedClient.acquireAll(NAMES, { signal: controller.signal })]);
      await sleep(3000);
      if (outcome === "granted") await releaseBusyLock();
      if (outcome === "aborted") controller.abort();
      await settled;
      expect(events.filter(({ type }) => type === "contended" || type === "waited")).toMatchObject([
        { type: "contended", name: busyName },
        { type: "waited", name: busyName, outcome },
      ]);
    },
  );

  it("leaves no votes after a timeout", async () => {
    await expect(client.acquireAll(NAMES)).rejects.toMatchObject({ ...TIMEOUT, lock: busyName });
    await releaseBusyLock();
    await expectNoVotes();
  });

  it.each([30_000, Number.POSITIVE_INFINITY])("stays within maxRequests if waitMs is %d", async (waitMs) => {
    await expect(client.acquireAll(NAMES, { waitMs, maxRequests: 5 })).rejects.toMatchObject(TIMEOUT);
    expect(fetchService).toHaveBeenCalledTimes(5);
  });

  it.each([30_000, Number.POSITIVE_INFINITY])(
    "stays within maxRequests during an outage if waitMs is %d",
    async (waitMs) => {
      let polls = 0;
      const cutOffClient = clientOf({
        fetch: (request) =>
          request.url.endsWith("/acquire") && ++polls > 2 ? dropRequest() : fetchService(request),
      });
      await expect(cutOffClient.acquireAll(NAMES, { waitMs, maxRequests: 5 })).rejects.toMatchObject({
        code: "unavailable",
      });
      expect(polls).toBeLessThanOrEqual(5);
    },
  );

  it("keeps waiting with its own attempt ID after a poll fails", async () => {
    let isDown = false;
    const cutOffClient = clientOf({ fetch: (request) => (isDown ? dropRequest() : fetchService(request)) });
    const pendingLease = cutOffClient.acquireAll(NAMES, withAttemptId("attempt-of-mine", { ttlMs: 1000 }));
    await sleep(100);
    isDown = true;
    await sleep(4000).then(releaseBusyLock);
    isDown = false;
    expect(await pendingLease).toMatchObject({ names: NAMES });
  });

  it("reports no wait if waitMs is 0", async () => {
    const onEvent = vi.fn();
    await expect(
      clientOf({ fetch: fetchService }, { onEvent }).acquireAll(NAMES, { waitMs: 0 }),
    ).rejects.toMatchObject(TIMEOUT);
    expect(onEvent).not.toHaveBeenCalled();
  });

  it("doesn't end the attempt ID of a call that doesn't wait", async () => {
    const options = withAttemptId("attempt-of-mine", { waitMs: 0 });
    await expect(client.acquireAll(NAMES, options)).rejects.toMatchObject(TIMEOUT);
    await releaseBusyLock();
    await expectNoVotes();
    expect(await client.acquireAll(NAMES, options)).toMatchObject({ names: NAMES });
  });
});

it("acquireAll stops polling at maxRequests if it uses the quorum directly", async () => {
  await connect().locks.acquire("b", { ttlMs: 5000 });
  const { locks } = connect();
  const options = { waitMs: Number.POSITIVE_INFINITY };
  await expect(locks.acquireAll(NAMES, { ...options, maxRequests: 2 })).rejects.toMatchObject(TIMEOUT);
  expect(await locks.acquireAll(NAMES, options)).toMatchObject({ names: NAMES });
});
