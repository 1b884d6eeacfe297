import type { RunOptions } from "../store/store.ts";
import type { LeaseMode } from "../types.ts";
import type { AttemptTerms, Claim, Target } from "./acquire-attempt-fields.ts";
import type { AcquireAllReply, ConvertReply, InspectReply } from "./decode-replies.ts";
import type { LeaseCommands, StoreLeaseCommands } from "./lease-commands.ts";
import type { TransactionCommands } from "./transaction-commands.ts";

/** A request to count down a latch, or only read it if `attempt` is empty. */
export interface LatchAsk {
  readonly count: number;
  /** The latch's TTL, or 0 to leave it unchanged. */
  readonly keepMs: number;
  /** Identifies this call so retries aren't counted twice. */
  readonly attempt: string;
  /** How much to count down. */
  readonly n: number;
}

/** A query for one page of lock names. */
export interface NameQuery {
  readonly prefix: string;
  /** "0" for the first page. */
  readonly cursor: string;
  /** How many database keys to scan. */
  readonly limit: number;
}

/** A page of lock names. */
export interface NamePage {
  readonly names: readonly string[];
  /** Each lock's state, if the page includes it. */
  readonly inspections?: readonly InspectReply[] | undefined;
  /** The next page's cursor, or "0" on the last page. */
  readonly cursor: string;
}

/** The full set of commands for all kinds of locks. */
export interface LockCommands extends LeaseCommands {
  /** Acquires multiple mutexes, all or nothing. */
  acquireAll(
    names: readonly string[],
    claim: Claim,
    terms: AttemptTerms,
    options: RunOptions,
  ): Promise<AcquireAllReply>;
  /** Upgrades or downgrades a lease on a read/write lock. */
  convert(
    name: string,
    claim: Claim,
    fence: number,
    mode: LeaseMode,
    weight: number,
    options: RunOptions,
  ): Promise<ConvertReply>;
  /** Changes a lock's capacity. `attempt` identifies this call. */
  resize(target: Target, attempt: string, options: RunOptions): Promise<void>;
  /** Returns a lock's state. `limit` limits the holders and waiters listed. */
  inspect(name: string, limit: number, options: RunOptions): Promise<InspectReply>;
  /**
   * Inspects locks in bulk, returning `undefined` for names that aren't locks. If omitted, each lock is inspected
   * separately.
   */
  inspectAll?(
    names: readonly string[],
    limit: number,
    options: RunOptions,
  ): Promise<(InspectReply | undefined)[]>;
  /**
   * Force-releases a lock and returns whether a lease was revoked. `attempt` identifies this call. Pass `holder` (an
   * attempt hash or fencing token) to revoke only that lease. Otherwise, it first reads which leases exist, so that a
   * delayed request can't revoke a later one.
   */
  forceRelease(name: string, attempt: string, options: RunOptions, holder?: string): Promise<boolean>;
  /** Returns the latch's remaining count. */
  latch(name: string, request: LatchAsk, options: RunOptions): Promise<number>;
  /** Returns a page of names, some of which may not be locks. */
  list(query: NameQuery, options: RunOptions): Promise<NamePage>;
}

export type StoreCommands = StoreLeaseCommands &
  Required<LockCommands> & {
    /** The first step of `forceRelease`. Returns a `holder` for the leases that exist now (`lease-selector.ts`). */
    selectLeases(name: string, options: RunOptions): Promise<string>;
    /** Commands for `transaction`, if the store is a single Redis database. */
    readonly transactions?: TransactionCommands;
  };
