import type { Lease, LeaseJSON, Locks, Store } from "../../../../packages/sdk/core/index.ts";
import { type FormatCommit, isAtOrAfter } from "../formats.ts";
import type { Build } from "./import-commit.ts";

/** One build, connected to empty databases in virtual time. */
export interface Session {
  readonly build: Build;
  /** b1fa972, for the data that it left when it ran alongside a later build. */
  readonly oldestBuild: Build;
  /** The first server's URL, store, and lock client. */
  readonly url: string;
  readonly store: Store;
  readonly locks: Locks;
  /** A store for each server. */
  readonly stores: readonly Store[];
}

export interface Scenario<Expected = unknown> {
  /** The first commit that can run the scenario. Default: all of them. */
  readonly since?: FormatCommit;
  /** The last commit that can run the scenario. Default: the newest. */
  readonly until?: FormatCommit;
  /** Default: 1. */
  readonly serverCount?: number;
  /** Returns what the tests need besides the keys, as JSON. Calls that are still pending end as if by a crash. */
  record(session: Session): Promise<Expected>;
}

export type Scenarios = Readonly<Record<string, Scenario>>;

export function appliesTo({ since, until }: Scenario, commit: FormatCommit): boolean {
  return isAtOrAfter(commit, since ?? commit) && isAtOrAfter(until ?? commit, commit);
}

/** Lets virtual time pass, which is instant. */
export function advance(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Serializes a lease as an app did to hand it to another process. */
export function serialize(lease: Partial<Pick<Lease, "handOver">>): LeaseJSON {
  return JSON.parse(JSON.stringify(lease.handOver?.() ?? lease));
}
