import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { faultyFetch } from "../../../packages/dev/testing/index.ts";
import {
  createHeldLock,
  eventually,
  restOptions,
  scriptRequests,
  wakeUpAddress,
} from "../../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { createLocksForVersion, currentVersion, release } from "../../support/mixed-versions.ts";

const RTT_MS = 50;
const CALLERS = 20;
const increment = (value: string | null) => String(Number(value) + 1);

onEveryEngine("early polls in a queue shared with a released version", (f) => {
  /** Every `nth` caller runs the current version. Returns the round trips per update. */
  async function measureUpdates(nth: number): Promise<number> {
    f.gateway.faults.clear();
    const callers = Array.from({ length: CALLERS }, (_, i) =>
      createLocksForVersion((i + 1) % nth === 0 ? currentVersion : release, f),
    );
    for (const locks of callers) await locks.update(f.name(), increment);
    // The virtual gateway adds a millisecond.
    f.gateway.faults.latency({ requestMs: RTT_MS / 2 - 1, replyMs: RTT_MS / 2 });
    const key = f.name();
    const started = performance.now();
    await Promise.all(callers.map((locks) => locks.update(key, increment)));
    const roundTrips = (performance.now() - started) / RTT_MS / CALLERS;
    expect(await f.gateway.command("GET", key)).toBe(String(CALLERS));
    return roundTrips;
  }

  it("no handover waits for a missed notification, whichever version releases the lock", async () => {
    // A release's turn length goes to the waiter two places back, which here runs the other version.
    expect(await measureUpdates(3)).toBeLessThanOrEqual(2.05);
  });

  it("the current version polls early behind the released version's holders", async () => {
    expect(await measureUpdates(2)).toBeLessThanOrEqual(1.75);
  });

  it("the released version polls when a notification with a turn length tells it to", async () => {
    const { name } = await createHeldLock(f);
    const network = faultyFetch();
    const store = release.core.restStore({ ...restOptions(f), fetch: network.fetch });
    const locks = release.core.createLocks({ store });
    await locks.request(f.name(), () => {});
    network.clear();
    const leaving = new AbortController();
    const waiting = locks.acquire(name, { signal: leaving.signal }).catch(() => {});
    // The waiter polls once when its stream opens.
    await eventually(() => scriptRequests(network).length, 2);
    const { channel, nonce } = wakeUpAddress(network);
    await f.gateway.command("PUBLISH", channel, `first ${nonce} 100 turn 50`);
    // Without the notification, the next poll would be seconds away.
    await sleep(200);
    expect(scriptRequests(network)).toHaveLength(3);
    leaving.abort();
    await waiting;
  });
});
