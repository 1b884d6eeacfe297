import { type Clock, elapsedMs, type Instant, instant } from "../clock.ts";
import type { Claim } from "../commands/acquire-attempt-fields.ts";
import type { LeasesToExtend, StoreLeaseCommands } from "../commands/lease-commands.ts";
import { HoldfastError } from "../errors.ts";
import type { Emit } from "../events.ts";
import type { RunOptions } from "../store/store.ts";
import type { LeaseState } from "./lease-state.ts";
import { splitIntoChunks } from "./split-batch-by-size.ts";
import { fetchLockMode, type SendModeConversion } from "./upgrade-and-downgrade.ts";

/** Mutex-only clients don't have `convert`. */
export type LeaseManagerCommands = StoreLeaseCommands & {
  readonly convert?: SendModeConversion;
  /** Called when renewal starts, for transports that can keep renewing while this thread is blocked. */
  readonly onRenewal?: ((lease: LeaseState) => void) | undefined;
  /** See `acceptGrant`. Returns false if the transport has already given the grant up. */
  readonly onAccept?: (name: string, claim: Claim) => boolean;
};

export interface ExtendContext {
  readonly clock: Clock;
  readonly emit: Emit;
  readonly commands: LeaseManagerCommands;
}

export interface LeaseExtension {
  readonly lease: LeaseState;
  readonly ttlMs: number;
}

export interface ExtendReply {
  readonly sentAt: Instant;
  /** The lease's remaining time when the server responded: 0 if lost, -1 if unknown. */
  readonly remainingMs: number;
  /** Set if it is unknown whether the lease was extended. */
  readonly error?: unknown;
}

export interface TimedExtendReply extends ExtendReply {
  readonly durationMs: number;
}

/** Extends leases in one request, or multiple if the names are long. Returns one result per lease. Never rejects. */
export async function sendExtensions(
  context: ExtendContext,
  extensions: readonly LeaseExtension[],
  options: RunOptions,
): Promise<TimedExtendReply[]> {
  const { clock } = context;
  const startedAt = instant(clock);
  const extensionsNeedingMode = extensions.filter(({ lease }) => lease.needsModeCheck);
  const modeCheckErrors =
    extensionsNeedingMode.length > 0
      ? await fetchLeaseModes(context, extensionsNeedingMode, options)
      : undefined;
  const leasesToExtend = extensions.flatMap(({ lease, ttlMs }) => locksToExtend(lease, ttlMs));
  const replies = await extendLocks(context, leasesToExtend, options);
  return extensions.map(({ lease }) => {
    const { names } = lease.terms;
    const lockReplies = replies.splice(0, names.length);
    lease.lostNames = names.filter(
      (name, i) => lockReplies[i]?.remainingMs === 0 || lease.lostNames.includes(name),
    );
    const reply = combineExtendReplies(lockReplies);
    const modeCheckFailure = modeCheckErrors?.has(lease) && {
      remainingMs: -1,
      error: modeCheckErrors.get(lease),
    };
    return { ...reply, ...modeCheckFailure, durationMs: elapsedMs(clock, startedAt) };
  });
}

/** Returns one row per lock. Each has the lease's token, so an ended lease can't extend a later grant to its claim. */
export function locksToExtend({ terms, fence }: LeaseState, ttlMs: number): LeasesToExtend {
  return terms.names.map((name) => ({ name, ...terms.claim, ttlMs, fence: terms.isPartial ? 0 : fence }));
}

export function applyExtendReply(emit: Emit, lease: LeaseState, reply: TimedExtendReply): void {
  const { sentAt, remainingMs, durationMs, error } = reply;
  const { name, fence } = lease;
  if (error !== undefined) {
    emit?.({ type: "unknown", name, during: "extend", durationMs });
    return;
  }
  lease.recordRemaining(sentAt, remainingMs);
  if (remainingMs > 0)
    emit?.({ type: "extended", name, fence, remainingMs: Math.floor(lease.leftMs()), durationMs });
}

/** Returns an error for each lease whose mode is still unknown. Holders must not rely on those leases yet. */
async function fetchLeaseModes(
  { commands }: ExtendContext,
  extensions: readonly LeaseExtension[],
  options: RunOptions,
): Promise<Map<LeaseState, unknown>> {
  const modeCheckErrors = new Map<LeaseState, unknown>();
  const sendConvert = commands.convert?.bind(commands);
  const fetchLeaseMode = ({ lease }: LeaseExtension) =>
    sendConvert &&
    fetchLockMode(sendConvert, commands, lease, options).catch((error) => modeCheckErrors.set(lease, error));
  await Promise.all(extensions.map(fetchLeaseMode));
  return modeCheckErrors;
}

/** Returns one result per row. Never rejects. */
export async function extendLocks(
  { clock, commands }: ExtendContext,
  leasesToExtend: LeasesToExtend,
  options: RunOptions,
): Promise<ExtendReply[]> {
  async function sendChunk(chunk: LeasesToExtend): Promise<ExtendReply[]> {
    let sentAt = instant(clock);
    const onSend = () => {
      sentAt = instant(clock);
      options.onSend?.();
    };
    try {
      const remainingDurations = await commands.extend(chunk, { ...options, onSend });
      return remainingDurations.map((remainingMs) =>
        remainingMs < 0 ? { sentAt, remainingMs, error: tooFewNodesError() } : { sentAt, remainingMs },
      );
    } catch (error) {
      return chunk.map(() => ({ sentAt, remainingMs: -1, error }));
    }
  }
  return (await Promise.all(splitIntoChunks(leasesToExtend).map(sendChunk))).flat();
}

/** The lease is lost if any of its locks is. To be safe, time is measured from the earliest request. */
export function combineExtendReplies(replies: readonly ExtendReply[]): ExtendReply {
  const { sentAt } = replies.reduce((earliestReply, nextReply) =>
    nextReply.sentAt.now < earliestReply.sentAt.now ? nextReply : earliestReply,
  );
  if (replies.some(({ remainingMs }) => remainingMs === 0)) return { sentAt, remainingMs: 0 };
  const failedReply = replies.find(({ remainingMs }) => remainingMs < 0);
  return failedReply ?? { sentAt, remainingMs: Math.min(...replies.map(({ remainingMs }) => remainingMs)) };
}

function tooFewNodesError(): HoldfastError {
  return new HoldfastError(
    "unavailable",
    "too few nodes responded in time to tell whether the lease is still held.",
  );
}
