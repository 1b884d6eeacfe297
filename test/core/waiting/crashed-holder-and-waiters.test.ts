import { setTimeout as sleep } from "node:timers/promises";
import { expect, inject, it } from "vitest";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { type Fixture, onEveryEngine } from "../../support/fixture.ts";
import { grantedAt, killableNetwork, polling, readState, untilWaiting } from "./queue.ts";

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

onEveryEngine("P7 a holder that dies with its waiters", (f) => {
  const notified: Connect = (options) => f.client(options).locks;
  const polls: Connect = (options) => polling(f, options).locks;
  // On a shared machine, hundreds of waiters would take longer than a claim window.
  const many = inject("time") === "virtual" ? 450 : 30;

  it.each([5, 12, many])("%i waiters of one client cost less than two claim windows", async (waitersEach) => {
    expect(await delayBehind(f, notified, { clients: 1, waitersEach })).toBeLessThan(2 * CLAIM_MS);
  });

  it("so do waiters that poll", async () => {
    expect(await delayBehind(f, polls, { clients: 1, waitersEach: many / 2 })).toBeLessThan(2 * CLAIM_MS);
  });

  it.each([
    ["are notified", notified],
    ["poll", polls],
  ])("waiters that %s add one lock-delay to the holder's, not one each", async (_, connect) => {
    const lockDelayMs = 2000;
    const doomed = { clients: 1, waitersEach: 6, lockDelayMs };
    expect(await delayBehind(f, connect, doomed)).toBeLessThan(2 * (CLAIM_MS + lockDelayMs));
  });

  it("waiters of many clients cost one TTL more", async () => {
    expect(await delayBehind(f, notified, { clients: 60, waitersEach: 1 })).toBeLessThan(
      2 * CLAIM_MS + TTL_MS,
    );
  });
});
