import { expect, test, vi } from "vitest";
import type { HistoryBody } from "../../packages/service/protocol/index.ts";
import { KEY, startService } from "./start-lock-service.ts";

test.each(["close", "releaseAll"] as const)(
  "%s() doesn't release a lease that was handed over with handOver()",
  async (end) => {
    await using service = await startService();
    const { client } = service.client();
    const [sent, kept] = [await client.acquire(service.name()), await client.acquire(service.name())];
    const adopted = service.client().client.adopt(sent.handOver());
    await client[end]();
    expect((await service.directLocks.inspect(kept.name)).held).toBe(false);
    expect(await adopted.extend()).toBeGreaterThan(0);
  },
);

test("close() releases a lease that the client has adopted", async () => {
  await using service = await startService();
  const lease = await service.directLocks.acquire(service.name());
  const { client } = service.client();
  client.adopt(lease.handOver());
  await client.close();
  expect((await service.directLocks.inspect(lease.name)).held).toBe(false);
});

test("an adopted lease gets its current mode from the service when it's extended", async () => {
  await using service = await startService();
  const lock = service.directLocks.readWrite(service.name());
  const lease = await lock.write.acquire();
  const adopted = service.client().client.adopt(lease.handOver());
  await lock.downgrade(lease);
  await adopted.extend();
  expect([adopted.mode, adopted.fence]).toEqual(["shared", lease.fence]);
});

test("close() doesn't release a lease that another client adopted and downgraded", async () => {
  await using service = await startService();
  const name = service.name();
  const { client } = service.client();
  const sent = await client.readWrite(name).write.acquire();
  const adopted = await service.directLocks
    .readWrite(name)
    .downgrade(service.directLocks.adopt(sent.handOver()));
  await sent.extend();
  await client.close();
  expect(await service.directLocks.readWrite(name).write.tryAcquire()).toBeNull();
  expect(await adopted.release()).toBe("released");
});

test("the history records a downgrade once, and no extra conversions for extending an adopted lease", async () => {
  await using service = await startService({ history: {} });
  const name = service.name();
  const { client } = service.client();
  const lease = await client.readWrite(name).write.acquire();
  const adopted = service.client().client.adopt(lease.handOver());
  await adopted.extend();
  await client.readWrite(name).downgrade(lease);
  await adopted.extend();
  await adopted.release();

  const readTypes = async () => {
    const response = await fetch(`${service.url}/v1/history`, {
      headers: { authorization: `Bearer ${KEY}` },
    });
    return ((await response.json()) as HistoryBody).events.map(({ type }) => type).sort();
  };
  // Events are written after the response.
  await vi.waitFor(
    async () => expect(await readTypes()).toEqual(["acquired", "converted", "released"]),
    20_000,
  );
});
