import type { RunOptions } from "../store/store.ts";
import type { LeaseMode } from "../values.ts";
import type { LeaseCommands, LeaseCommandsOfStore } from "./lease-commands.ts";
import type { AcquireAllReply, ConvertReply, InspectReply } from "./replies.ts";
import type { AttemptTerms, Claim, Target } from "./target.ts";
import type { TransactionCommands } from "./transaction-commands.ts";

/** A latch, and how to count it down. An empty `attempt` only reads it. */
export interface LatchAsk {
  readonly count: number;
  /** The TTL of the latch; 0 leaves it as it is. */
  readonly keepMs: number;
  /** Identifies this call, so that a repetition counts once. */
  readonly attempt: string;
  /** How much to count down. */
  readonly n: number;
}

/** Where a list continues. */
export interface NameQuery {
  readonly prefix: string;
  /** "0" for the first page. */
  readonly cursor: string;
  /** How many keys of the database to scan. */
  readonly limit: number;
}

/** One page of the names of locks. */
export interface NamePage {
  readonly names: readonly string[];
  /** The state of each name, if it came with the page. */
  readonly inspections?: readonly InspectReply[] | undefined;
  /** "0" after the last page. */
  readonly cursor: string;
}

/** All commands of locks: those that every lock needs, and those of the other kinds. */
export interface LockCommands extends LeaseCommands {
  /** Takes several mutexes, all or none. */
  acquireAll(
    names: readonly string[],
    claim: Claim,
    terms: AttemptTerms,
    options: RunOptions,
  ): Promise<AcquireAllReply>;
  /** Changes a lease of a read/write lock from writing to reading, or the other way. */
  convert(
    name: string,
    claim: Claim,
    fence: number,
    mode: LeaseMode,
    weight: number,
    options: RunOptions,
  ): Promise<ConvertReply>;
  /** `attempt` identifies this call. */
  resize(target: Target, attempt: string, options: RunOptions): Promise<void>;
  /** `most`: the limit for listed holders and waiters. */
  inspect(name: string, most: number, options: RunOptions): Promise<InspectReply>;
  /**
   * Inspects many names with few requests; `undefined` for a name that is no lock. Without it, each name is inspected
   * separately.
   */
  inspectAll?(
    names: readonly string[],
    most: number,
    options: RunOptions,
  ): Promise<(InspectReply | undefined)[]>;
  /**
   * Returns whether a lease was broken. `attempt` identifies this call. `holder`, the hash of an attempt or a fencing
   * token, limits it to that lease.
   */
  forceRelease(name: string, attempt: string, options: RunOptions, holder?: string): Promise<boolean>;
  /** Returns the remaining count of the latch. */
  latch(name: string, ask: LatchAsk, options: RunOptions): Promise<number>;
  /** A page of known names. Some may turn out not to be locks when they are inspected. */
  list(query: NameQuery, options: RunOptions): Promise<NamePage>;
}

/** The commands of locks as a store has them. */
export type StoreCommands = LeaseCommandsOfStore &
  Required<LockCommands> & {
    /** The commands of `transaction`, if the store is one Redis database. */
    readonly transactions?: TransactionCommands;
  };
