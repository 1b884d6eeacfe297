import { hasCode } from "../../../../packages/sdk/core/errors.ts";
import type { Locks } from "../../../../packages/sdk/core/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import type { Caller } from "../workloads.ts";
import { type Call, HttpLease, MAX_HTTP_WAIT_MS } from "./calls.ts";

const MAX_TRIES = 8;
const EXTENSIONS_PER_TTL = 5;

/**
 * Follows the service guide: retries with the same ID, and after `attempt-ended`, with a new one.
 *
 * @param tryOnce - Resolves with `done` unless the call should be retried.
 */
async function retryWithOwnId(
  { random }: Call,
  tryOnce: (attemptId: string) => Promise<"done" | "failed" | "ended">,
): Promise<void> {
  const createId = () => `order-${random.whole(1000, 2 ** 30)}`;
  let attemptId = createId();
  for (let i = 0; i < MAX_TRIES; i++) {
    const outcome = await tryOnce(attemptId);
    if (outcome === "done") return;
    if (outcome === "ended") attemptId = createId();
    await sleep(random.magnitude(10, 1000));
  }
}

export async function callSdkWithOwnId(locks: Locks, call: Call): Promise<void> {
  const { name, ttlMs, waitMs, use } = call;
  await retryWithOwnId(call, async (attemptId) => {
    const result = await locks.acquire(name, { ttlMs, waitMs, renew: true, attemptId }).catch((error) => {
      if (hasCode(error, "attempt-ended")) return "ended" as const;
      if (hasCode(error, "unavailable")) return "failed" as const;
      throw error;
    });
    if (typeof result === "string") return result;
    await using lease = result;
    await use(lease);
    return "done";
  });
}

export async function callOverHttpWithOwnId(post: Caller["post"], call: Call): Promise<void> {
  const { ttlMs, waitMs, random, use } = call;
  const httpWaitMs = random.pick([0, Math.min(waitMs, MAX_HTTP_WAIT_MS)]);
  await retryWithOwnId(call, async (attemptId) => {
    const httpLease = new HttpLease(post, call);
    const lease = await httpLease.obtain("acquire", { attemptId, waitMs: httpWaitMs });
    if (!lease) return httpLease.lastErrorCode === "attempt-ended" ? "ended" : "failed";
    if (httpLease.remainingMs() <= 0) return "failed";
    const claim = { owner: lease.owner, attemptId: lease.attemptId, fence: lease.fence };
    const work = use(httpLease.view(lease)).then(() => true);
    while (!(await Promise.race([work, sleep(ttlMs / EXTENSIONS_PER_TTL)]))) {
      const expiresAt = Date.now() + httpLease.remainingMs();
      await httpLease.obtain("extend", claim);
      // An extension that's answered this late may have renewed a duplicate's grant (docs/guarantees.md).
      if (Date.now() >= expiresAt) httpLease.loss.abort();
    }
    await httpLease.send("release", claim);
    return "done";
  });
}
