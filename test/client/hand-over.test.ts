import { expect, test } from "vitest";
import { startService } from "./service.ts";

test.each(["close", "releaseAll"] as const)("%s() leaves a lease alone whose JSON was taken", async (end) => {
  await using service = await startService();
  const { client } = service.client();
  const [sent, kept] = [await client.acquire(service.name()), await client.acquire(service.name())];
  const adopted = service.client().client.adopt(sent.toJSON());
  await client[end]();
  expect((await service.beside.inspect(kept.name)).held).toBe(false);
  expect(await adopted.extend()).toBeGreaterThan(0);
});

test("close() releases a lease that the client has adopted", async () => {
  await using service = await startService();
  const lease = await service.beside.acquire(service.name());
  const { client } = service.client();
  client.adopt(lease.toJSON());
  await client.close();
  expect((await service.beside.inspect(lease.name)).held).toBe(false);
});

test("the service decides the mode of an adopted lease", async () => {
  await using service = await startService();
  const lock = service.beside.readWrite(service.name());
  const lease = await lock.write.acquire();
  const adopted = service.client().client.adopt(lease.toJSON());
  await lock.downgrade(lease);
  await adopted.extend();
  expect([adopted.mode, adopted.fence]).toEqual(["shared", lease.fence]);
});
