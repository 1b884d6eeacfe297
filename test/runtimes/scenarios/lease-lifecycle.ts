import { LockLostError } from "holdfast";
import { check, equal, pause, rejection, type Scenario, until } from "./scenario.ts";

const TTL_MS = 1200;

export const renew: Scenario = {
  name: "renew",
  async run({ name, first, second }) {
    const lease = await first.locks.acquire(name, { ttlMs: TTL_MS, renew: true });
    await pause(2 * TTL_MS + 200);
    equal(lease.signal.aborted, false, "lost after two TTLs");
    check(lease.remainingMs() > 0, "nothing remains after two TTLs");
    equal(await second.locks.tryAcquire(name), null, "another client's attempt after two TTLs");
    equal(await lease.release(), "released", "release");
  },
};

export const expire: Scenario = {
  name: "loss: expired",
  async run({ name, first, second }) {
    const lease = await first.locks.acquire(name, { ttlMs: 1000 });
    const next = await second.locks.acquire(name, { waitMs: 20_000 });
    // The next lease must not start until the previous holder also considers its lease expired.
    equal(lease.remainingMs(), 0, "the remaining time when the next lease begins");
    await until(() => lease.signal.aborted, "the holder is notified");
    checkLoss(lease.signal.reason, "expired");
    check(next.fence > lease.fence, "the next grant has a greater fence");
    checkLoss(await rejection(lease.extend(), "an extension"), "expired");
    equal(await lease.release(), "expired", "release");
    await next.release();
  },
};

export const forcedRelease: Scenario = {
  name: "loss: forced release",
  async run({ name, first, second }) {
    const renewingLease = await first.locks.acquire(name, { ttlMs: TTL_MS, renew: true });
    equal(await second.locks.forceRelease(name), true, "forced release");
    await until(() => renewingLease.signal.aborted, "the renewal notices");
    checkLoss(renewingLease.signal.reason, "taken");
    equal(await renewingLease.release(), "lost", "release after the notification");

    const idleLease = await first.locks.acquire(name);
    await second.locks.forceRelease(name);
    equal(idleLease.signal.aborted, false, "notified without a request");
    equal(await idleLease.release(), "lost", "release without a notification");
    equal(await idleLease.release(), "lost", "release again");
  },
};

function checkLoss(error: unknown, reason: string): void {
  check(error instanceof LockLostError, `${error} is no LockLostError`);
  equal([error.code, error.reason], ["lost", reason], "the loss");
}
