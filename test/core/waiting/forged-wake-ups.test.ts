import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import {
  createHeldLock,
  enqueue,
  eventually,
  listeningClient,
  readState,
  scriptRequests,
  wakeUpAddress,
} from "./waiter-and-queue-helpers.ts";

const CLAIM_MS = 300 + 2 * STALL_MS;

onEveryEngine("P1 forged notifications", (fixture) => {
  const scene = async (options = {}) => {
    const { name, holder } = await createHeldLock(fixture);
    const waiter = await listeningClient(fixture);
    let settled = false;
    const [waiting] = await enqueue(fixture, name, [
      () =>
        waiter.locks.acquire(name, { claimMs: CLAIM_MS, ...options }).finally(() => {
          settled = true;
        }),
    ]);
    const { channel, nonce } = wakeUpAddress(waiter.network);
    const publish = async (message: string) =>
      expect(await fixture.gateway.command("PUBLISH", channel, message)).toBe(1);
    return {
      name,
      holder,
      waiter,
      waiting,
      nonce,
      publish,
      settled: () => settled,
    };
  };

  it("P1 a waiter ignores grant notifications that are malformed or addressed to another waiter", async () => {
    const { name, holder, waiting, nonce, publish, settled } = await scene();
    const [fence, now] = [holder.fence + 1, Date.now()];
    for (const leaseMs of ["-300", "300.5", "NaN", "Infinity", "1e9", "0x1000", ""])
      await publish(`granted ${nonce} ${fence} ${now} ${leaseMs}`);
    for (const wrongFence of ["0", "1.5", "9007199254740992", "9".repeat(20)])
      await publish(`granted ${nonce} ${wrongFence} ${now} 300`);
    for (const other of [`granted ${"A".repeat(22)}`, "granted ", "granted", `GRANTED ${nonce}`])
      await publish(`${other} ${fence} ${now} 300`);
    for (const part of [
      `granted ${nonce}`,
      `granted ${nonce} ${fence} ${now}`,
      "",
      "{}",
      "x".repeat(100_000),
    ])
      await publish(part);
    await sleep(50);
    expect(settled()).toBe(false);
    await holder.release();
    expect((await waiting).fence).toBe((await readState(fixture, name)).lastFence);
  });

  it.each([
    ["claimMs", (now: number) => `${now} ${CLAIM_MS}`],
    ["300,000 years", (now: number) => `${now} 9999999999999999`],
    ["claimMs starting in the year 5138", () => `99999999999999 ${CLAIM_MS}`],
    ["300,000 years starting in the year 318857", () => "9999999999999999 9999999999999999"],
  ])(
    "P1 a waiter with a short TTL trusts a forged grant for at most that TTL, if the grant claims to last %s",
    async (_, times) => {
      const { name, holder, waiting, nonce, publish } = await scene({ ttlMs: CLAIM_MS });
      await publish(`granted ${nonce} ${holder.fence + 1} ${times(Date.now())}`);
      const lease = await waiting;
      expect(lease.remainingMs()).toBeLessThanOrEqual(CLAIM_MS);
      await eventually(() => lease.signal.aborted, true);
      expect((await readState(fixture, name)).holders).toMatchObject([{ fence: holder.fence }]);
      await holder.release();
    },
  );

  it("P1 a waiter whose TTL exceeds claimMs detects a forged grant when it confirms with the server", async () => {
    const { holder, waiter, waiting, nonce, publish, settled } = await scene();
    const before = scriptRequests(waiter.network).length;
    await publish(`granted ${nonce} ${holder.fence + 1} ${Date.now()} 30000`);
    await eventually(() => scriptRequests(waiter.network).length, before + 1);
    await sleep(50);
    expect(settled()).toBe(false);
    await holder.release();
    expect((await waiting).fence).toBeGreaterThan(holder.fence + 1);
  });

  it("P1 a duplicate grant notification doesn't affect the client's next wait", async () => {
    const { name, holder, waiter, waiting, nonce, publish } = await scene();
    await holder.release();
    const lease = await waiting;
    await publish(`granted ${nonce} ${lease.fence} ${Math.floor(lease.fence / 1000)} ${CLAIM_MS}`);
    const [next] = await enqueue(fixture, name, [() => waiter.locks.acquire(name)]);
    await publish(`granted ${nonce} ${lease.fence} ${Math.floor(lease.fence / 1000)} ${CLAIM_MS}`);
    await lease.release();
    expect((await next).fence).toBeGreaterThan(lease.fence);
  });

  it("a waiter polls on an unknown notification type and ignores unknown fields in a grant", async () => {
    const { name, holder, waiter, waiting, nonce, publish, settled } = await scene({ ttlMs: CLAIM_MS });
    const before = scriptRequests(waiter.network).length;
    await publish(`moved ${nonce} eu 1`);
    await eventually(() => scriptRequests(waiter.network).length, before + 1);
    expect(settled()).toBe(false);
    const { lastFence } = await readState(fixture, name);
    await publish(`granted ${nonce} ${lastFence + 1} ${Date.now()} ${CLAIM_MS} region=eu`);
    expect((await waiting).fence).toBe(lastFence + 1);
    await holder.release();
  });
});
