import { expect, it } from "vitest";
import { mutex, UNQUEUED_TERMS } from "../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { storeConnection } from "../../../packages/sdk/core/commands/store-connection.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import {
  createLocksForVersion,
  createStoreForVersion,
  currentVersion,
  release,
  sendLease,
} from "../../support/mixed-versions.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

const claim = { attempt: "attempt-of-mine", owner: "owner-of-mine" };
const terms = { ...UNQUEUED_TERMS, ttlMs: 30_000, claimMs: 2000, nonce: "first-nonce" };

onEveryEngine("a late cancel alongside the release", (f) => {
  const connect = () => ({
    name: f.name(),
    oldLocks: createLocksForVersion(release, f),
    newLocks: createLocksForVersion(currentVersion, f),
    commands: storeConnection(createStoreForVersion(currentVersion, f), "holdfast").commands,
  });

  it("spares an adopted lease after that version rewrites the record", async () => {
    const { name, oldLocks, newLocks, commands } = connect();
    await commands.acquire(mutex(name), claim, terms, "try", 0, {});
    const lease = await newLocks.acquire(name, { attemptId: claim.attempt });
    await expect(oldLocks.acquire(name, { waitMs: 500 })).rejects.toMatchObject({ code: "timeout" });
    await sleep(100);
    await commands.takeBack([mutex(name)], claim, terms, {});
    expect(await oldLocks.tryAcquire(name)).toBeNull();
    expect(await oldLocks.adopt(sendLease(lease)).release()).toBe("released");
    expect(await oldLocks.tryAcquire(name)).not.toBeNull();
  });

  it("spares a reservation that the earlier version confirmed", async () => {
    const { name, oldLocks, newLocks, commands } = connect();
    await newLocks.request(name, () => commands.acquire(mutex(name), claim, terms, "wait", 0, {}));
    await (await oldLocks.acquire(name, { attemptId: claim.attempt })).extend();
    await commands.takeBack([mutex(name)], claim, { ...terms, keeps: "received" }, {});
    expect(await newLocks.tryAcquire(name)).toBeNull();
  });
});
