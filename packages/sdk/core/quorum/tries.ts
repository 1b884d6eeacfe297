import { randomFraction } from "../clock.ts";
import type { AcquireAllReply } from "../commands/replies.ts";
import type { AttemptTerms, Claim } from "../commands/target.ts";
import type { RunOptions } from "../store/store.ts";
import { elect } from "./elect.ts";
import type { Quorum, QuorumClient } from "./quorum.ts";
import { proposeFence } from "./vote.ts";

/** How many tries ask the node first that rejected the last one. Then all are asked at once: it may have missed a release. */
const TRIES_WITH_FIRST = 3;
const LONG_IN_ROUND_TRIPS = 5;
/** More than a process usually waits for. Older attempts are forgotten, and their next try asks all nodes. */
const MAX_WAITING = 1000;

/** Tries once to take names, all or none. If they are busy, the reply says when to retry. */
export async function tryToAcquire(
  client: QuorumClient,
  names: readonly string[],
  { attempt, owner }: Claim,
  terms: AttemptTerms,
  options: RunOptions,
): Promise<Exclude<AcquireAllReply, { status: "apart" }>> {
  const { waiting } = client;
  const earlier = waiting.get(attempt) ?? { first: undefined, left: 0, splits: 0 };
  const first = names.length === 1 && earlier.left-- > 0 ? earlier.first : undefined;
  // Each try has an owner of its own: with one for all, withdrawing the votes of a failed try could remove those of the
  // next one. A lease belongs to the try that got it.
  const claim = { attempt, owner: `${owner}.${client.tryName()}` };
  const candidate = { names, claim, terms, fence: proposeFence(client) };
  const outcome = await elect(client, candidate, first, 1 + earlier.splits, options);
  if (outcome.status !== "held") {
    waiting.delete(attempt);
    return outcome;
  }
  const { rejectedBy, ...busy } = outcome;
  const splits = rejectedBy ? 0 : earlier.splits + 1;
  if (!rejectedBy || rejectedBy !== first) {
    const next = isHeldLong(client, busy.heldForMs) ? rejectedBy : undefined;
    waiting.delete(attempt);
    waiting.set(attempt, { first: next, left: TRIES_WITH_FIRST, splits });
    const [oldest = ""] = waiting.keys();
    if (waiting.size > MAX_WAITING) waiting.delete(oldest);
  }
  return { ...busy, retryInMs: retryInMs(client, busy, splits) };
}

/** The claim of the whole attempt, from that of a try. */
export function toAttempt({ attempt, owner }: Claim): Claim {
  return { attempt, owner: owner.slice(0, owner.lastIndexOf(".")) };
}

/**
 * Whether the name has been held for long compared with a round trip. Asking one node first spares the others while
 * the name is held, but costs a round trip once it is free. With short leases, that is most of the time.
 */
function isHeldLong({ nodes, majority }: Quorum, heldForMs: number): boolean {
  const roundTrips = nodes.flatMap(({ latencyMs }) => latencyMs ?? []).sort((a, b) => a - b);
  return heldForMs >= LONG_IN_ROUND_TRIPS * (roundTrips[majority - 1] ?? 0);
}

const MIN_PAUSE_MS = 20;
const MIN_RANGE_MS = 150;
const MAX_RANGE_MS = 1000;

/**
 * When to retry, in milliseconds. The time is random, because clients that split the votes would otherwise do so again.
 * Its range grows with the number of splits in a row, and with the time that the name has been held. If a majority will
 * be free sooner, the retry comes shortly after that.
 */
function retryInMs(
  { clock }: Quorum,
  { freeInMs, heldForMs }: { readonly freeInMs: number; readonly heldForMs: number },
  splits: number,
): number {
  const rangeMs = Math.min(MIN_RANGE_MS * 2 ** splits, MAX_RANGE_MS);
  const heldRangeMs = Math.min(Math.max(heldForMs / 2, rangeMs), MAX_RANGE_MS);
  const pauseMs = Math.max(heldRangeMs * randomFraction(clock), MIN_PAUSE_MS);
  const afterExpiryMs = freeInMs + MIN_PAUSE_MS + (rangeMs - MIN_PAUSE_MS) * randomFraction(clock);
  return Math.ceil(Math.min(pauseMs, afterExpiryMs));
}
