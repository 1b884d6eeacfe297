import { setTimeout as sleep } from "node:timers/promises";
import { expect, inject, it } from "vitest";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { type Fixture, onEveryEngine } from "../../support/fixture.ts";
import { grantedAt, killableNetwork, polling, readState, untilWaiting } from "./waiter-and-queue-helpers.ts";

const CLAIM_MS = 1000;
const TTL_MS = 3000;
const TERMS = { claimMs: CLAIM_MS, ttlMs: TTL_MS, waitMs: Number.POSITIVE_INFINITY };

type Connect = (options?: { fetch: typeof fetch }) => Locks;

/**
 * Kills a holder and its waiters while a live client waits behind them. Returns the time from lease expiration until
 * that client acquires the lock.
 */
async function delayBehind(
  f: Fixture,
  connect: Connect,
  doomed: { clients: number; waitersEach: number; lockDelayMs?: number },
) {
  const name = f.name();
  const doomedTerms = { ...TERMS, lockDelayMs: doomed.lockDelayMs ?? 0 };
  const { fetch, die } = killableNetwork();
  const clients = Array.from({ length: doomed.clients }, () => connect({ fetch }));
  await clients[0]?.acquire(name, { ...doomedTerms, renew: true });
  for (const locks of clients)
    for (let i = 0; i < doomed.waitersEach; i++) locks.acquire(name, doomedTerms).catch(() => {});
  await untilWaiting(f, name, doomed.clients * doomed.waitersEach);
  const waiting = connect().acquire(name, TERMS);
  await sleep(2 * CLAIM_MS);
  die();
  await sleep(50);
  const [holder] = (await readState(f, name)).holders;
  return grantedAt(await waiting) - (holder?.expiresAt ?? Number.NaN);
}

onEveryEngine("P7 recovery after a holder and its waiters crash together", (f) => {
  const notified: Connect = (options) => f.client(options).locks;
  const polls: Connect = (options) => polling(f, options).locks;
  // On a shared machine, hundreds of waiters would take longer than a claim window.
  const many = inject("time") === "virtual" ? 450 : 30;

  it.each([5, 12, many])(
    "takes less than 2 * claimMs after the lease expires, with %i waiters from one client",
    async (waitersEach) => {
      expect(await delayBehind(f, notified, { clients: 1, waitersEach })).toBeLessThan(2 * CLAIM_MS);
    },
  );

  it("takes less than 2 * claimMs after the lease expires if the waiters poll", async () => {
    expect(await delayBehind(f, polls, { clients: 1, waitersEach: many / 2 })).toBeLessThan(2 * CLAIM_MS);
  });

  it.each([
    ["use notifications", notified],
    ["poll", polls],
  ])("adds at most one lockDelayMs for all crashed waiters, not one each, if they %s", async (_, connect) => {
    const lockDelayMs = 2000;
    const doomed = { clients: 1, waitersEach: 6, lockDelayMs };
    expect(await delayBehind(f, connect, doomed)).toBeLessThan(2 * (CLAIM_MS + lockDelayMs));
  });

  it("takes at most one extra TTL if the crashed waiters belong to 60 different clients", async () => {
    expect(await delayBehind(f, notified, { clients: 60, waitersEach: 1 })).toBeLessThan(
      2 * CLAIM_MS + TTL_MS,
    );
  });
});
