import type { RecordedLock } from "@holdfast/sdk/commands";

/** A lock whose times use this service's clock. `waitingSince` is when the first live waiter joined the queue. */
export type LockSnapshot = Omit<RecordedLock, "holder"> & {
  readonly gone?: number;
  /** `waitingSince` on the database's clock, which is stable across reads. */
  readonly joinedAt?: number | undefined;
  readonly hasOldestHolder?: boolean;
  readonly holder:
    | (Omit<NonNullable<RecordedLock["holder"]>, "attempt" | "fence"> & {
        /** The attempt ID. It's only hashed when needed, because hashing the IDs of 10,000 locks would be slow. */
        readonly attempt: string | undefined;
        readonly hash: string | undefined;
        /** Unknown on a quorum. */
        readonly fence?: number;
        readonly since: number;
      })
    | undefined;
};

export function countLiveWaiters({ waiting, gone = 0 }: LockSnapshot): number {
  return Math.max(0, waiting - gone);
}

export function isOldestHolderUnknown({ holders, holder, hasOldestHolder }: LockSnapshot): boolean {
  return holders > (holder ? 1 : 0) && !hasOldestHolder;
}

export function isElectionAttempt(attempt: string | undefined): boolean {
  return /^(hf\.[\w-]{16}\.election-|election:)/.test(attempt ?? "");
}

/** Whether this is an election lock, which the leader holds for its whole lifetime while candidates wait. */
export function isElectionLock({ holder }: LockSnapshot): boolean {
  return isElectionAttempt(holder?.attempt);
}
