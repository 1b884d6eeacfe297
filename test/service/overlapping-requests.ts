import { expect } from "vitest";
import { withResolvers } from "../../packages/sdk/core/promise-with-resolvers.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, type Instance } from "./virtual-service.ts";

const [attemptId, owner] = ["attempt-of-mine", "owner-of-mine"];
const names = ["a", "b"];

/** The ways for a plain HTTP caller to make its retry the same attempt. */
export const IDENTITIES: readonly object[] = [{ attemptId }, { owner }, { attemptId, owner }];

export interface Overlap {
  readonly identity: object;
  /** Which request times out. The other one gets the locks. */
  readonly loser: "first request" | "retry";
  readonly winnerWaitMs: number;
}

export const OVERLAPS: readonly Overlap[] = IDENTITIES.flatMap((identity) => [
  { identity, loser: "first request", winnerWaitMs: 10_000 },
  { identity, loser: "first request", winnerWaitMs: 0 },
  { identity, loser: "retry", winnerWaitMs: 10_000 },
]);

/** Sends a multi-lock request to both instances. `slow`'s times out, and its cleanup arrives after the other's grant. */
export async function expectLeaseToSurvive(
  slow: Instance,
  healthy: Instance,
  { identity, loser, winnerWaitMs }: Overlap,
): Promise<void> {
  const acquire = (service: Instance, waitMs: number) =>
    service.post("leases/acquire", { names, ...identity, waitMs, ttlMs: 20_000 });
  // Load the scripts.
  for (const service of [slow, healthy])
    await clientOf(service)
      .acquireAll(["x", "y"])
      .then((lease) => lease.release());
  const holder = await clientOf(healthy).acquire("b");
  let winner = loser === "retry" ? acquire(healthy, winnerWaitMs) : undefined;
  await sleep(300);
  const timedOut = acquire(slow, 1000);
  await sleep(300);
  if (winnerWaitMs > 0) winner ??= acquire(healthy, winnerWaitMs);
  await sleep(675);
  const linkRecovered = withResolvers<void>();
  slow.link = ({ node, body, deliver }) => {
    // A quorum's last poll would get the lease if it were only delayed.
    const isQuorumPoll = node < 3 && !body.includes('"cancel"');
    return isQuorumPoll ? dropRequest() : linkRecovered.promise.then(deliver);
  };
  await sleep(300);
  await holder.release();
  const { status } = await (winner ?? acquire(healthy, 0));
  expect(status).toBe(200);
  linkRecovered.resolve();
  expect((await timedOut).status).not.toBe(200);
  await sleep(8000);
  for (const name of names) expect(await clientOf(healthy).tryAcquire(name)).toBeNull();
}
