import { expect } from "vitest";
import type { Random } from "../../../../packages/dev/testing/simulation/index.ts";
import { hasCode } from "../../../../packages/sdk/core/errors.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { type AlertsFixture, MINUTE_MS } from "../service-with-webhook-fixture.ts";
import {
  type AlertSubject,
  DELAY_MS,
  HOLD_THRESHOLD_MS,
  type Period,
  WAIT_THRESHOLD_MS,
} from "./expected-alerts-model.ts";

export type Kind = "mutex" | "semaphore" | "readwrite";

/** More than the 8 holders a lock record lists. */
const PERMITS = 11;

/** Simulates callers that hold briefly or too long, renew or let the lease expire, give up, or die in the queue. */
export async function simulateLock(
  fixture: AlertsFixture,
  kind: Kind,
  random: Random,
  until: number,
): Promise<AlertSubject[]> {
  const name = kind;
  const holds: Period[] = [];
  const waits: Period[] = [];

  function acquire(options: { ttlMs: number; renew: boolean; waitMs: number }) {
    const locks = fixture.locks();
    if (kind === "mutex") return locks.acquire(name, options);
    if (kind === "semaphore") return locks.semaphore(name, { permits: PERMITS }).acquire(options);
    return locks.readWrite(name)[random.chance(0.2) ? "write" : "read"].acquire(options);
  }

  async function useLock(holdMs: number, waitMs: number): Promise<void> {
    const behavior = random.pick(["renewed", "released", "expired"] as const);
    const ttlMs = { renewed: 9 * MINUTE_MS, released: 2 * holdMs, expired: holdMs }[behavior];
    const requestedAt = Date.now();
    const lease = await acquire({ ttlMs, renew: behavior === "renewed", waitMs }).catch((error) => {
      if (!hasCode(error, "timeout")) throw error;
    });
    const from = Date.now();
    waits.push({ from: requestedAt, to: from });
    if (!lease) return;
    holds.push({ from, to: from + holdMs });
    await sleep(holdMs);
    if (behavior !== "expired") await lease.release();
  }

  /** Queues a waiter that never opens its stream. */
  async function addDeadWaiter(id: number): Promise<void> {
    const inQueue = { channel: `wake:${"c".repeat(22)}`, nonce: `nonce-of-${id}`, forMs: 15 * MINUTE_MS };
    const body = { inQueue, attemptId: `attempt-${id}`, owner: `owner-of-${id}`, ttlMs: 1000 };
    expect([200, 202]).toContain((await fixture.call("POST", `/v1/locks/${name}/acquire`, { body })).status);
  }

  const callers: Promise<void>[] = [];
  while (Date.now() < until - 40 * MINUTE_MS) {
    const holdMs = random.pick([1, 5, 15, 25, 45]) * MINUTE_MS;
    callers.push(useLock(holdMs, random.pick([0, 0, 4, 20]) * MINUTE_MS));
    // Short holds push the earlier holders out of the record.
    if (kind !== "mutex" && random.chance(0.2))
      for (let i = 0; i < 9; i++) callers.push(useLock(8 * MINUTE_MS, 0));
    if (kind === "mutex" && random.chance(0.3)) callers.push(addDeadWaiter(callers.length));
    await sleep(random.between(1, 25) * MINUTE_MS);
  }
  await Promise.all(callers);
  return [
    toSubject(`held ${name}`, holds, HOLD_THRESHOLD_MS, HOLD_THRESHOLD_MS),
    toSubject(`waited ${name}`, waits, WAIT_THRESHOLD_MS, WAIT_THRESHOLD_MS / 2),
  ];
}

function toSubject(
  name: string,
  periods: readonly Period[],
  limitMs: number,
  keepsOpenMs: number,
): AlertSubject {
  const troubles = periods
    .filter(({ from, to }) => to - from >= keepsOpenMs)
    .map(({ from, to }) => ({
      from: from + limitMs,
      to,
      reportedBy: from + limitMs + DELAY_MS.lock,
      keepsOpenFrom: from + keepsOpenMs,
    }));
  return { name, troubles, delayMs: DELAY_MS.lock };
}
