import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { type RedisCluster, realRedis, startRedisCluster } from "../../../packages/dev/testing/node/index.ts";
import { createGuard, createLocks } from "../../../packages/sdk/core/index.ts";
import { clusterStores, testClients } from "./client-factories.ts";

const clients = testClients();
let cluster: RedisCluster;
if (realRedis()) {
  beforeAll(async () => {
    cluster = await startRedisCluster({ masters: 3 });
  });
  afterAll(() => cluster?.stop());
}

const increment = (value: string | null) => String(Number(value) + 1);

describe.each(Object.entries(clusterStores(clients)))("locks.update with %s on a cluster", (_, make) => {
  if (!realRedis()) return;
  const another = async () => createLocks({ store: await make(cluster) });
  let prefix: string;
  beforeEach(() => {
    prefix = crypto.randomUUID();
  });

  test("loses no concurrent updates to keys spread across masters", async () => {
    const all = await Promise.all([another(), another(), another()]);
    const keys = Array.from({ length: 12 }, (_, i) => `${prefix}:cart:${i}`);
    await Promise.all(all.flatMap((locks) => keys.map((key) => locks.update(key, increment))));
    expect(await Promise.all(keys.map((key) => all[0].update(key, () => {})))).toEqual(keys.map(() => "3"));
  });

  test("rejects a key with a hash tag unless the lock option matches the tag", async () => {
    const locks = await another();
    const key = `{${prefix}}:items`;
    await expect(locks.update(key, increment)).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining("{ lock:"),
    });
    expect(await locks.update(key, increment, { lock: prefix })).toBe("1");
  });

  test("works in staging, as do a transaction and a guard, if the hash tag contains the namespace", async () => {
    const options = { store: await make(cluster), namespace: "staging" };
    const [locks, lock] = [createLocks(options), `staging:${prefix}`];
    const key = `{${lock}}:items`;
    await expect(locks.update(`{${prefix}}:items`, increment, { lock: prefix })).rejects.toThrow(
      "doesn't contain the namespace",
    );
    expect([await locks.update(lock, increment), await locks.update(key, increment, { lock })]).toEqual([
      "1",
      "1",
    ]);
    await locks.transaction(lock, [["GET", key]], () => [["INCR", key]]);
    expect(await createGuard(options).get(key, { fence: 1 })).toMatchObject({ value: "2" });
  });
});
