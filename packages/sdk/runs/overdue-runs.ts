import type { Json } from "../core/index.ts";

// A job without its own time limit can hold its lock for a day, so a hung run must be reported well before then. Its
// lease's metadata says when, because status readers and other deliveries don't know the run's options.

/** The metadata of a job's lease. */
export type JobLeaseMetadata = {
  readonly occurrence: string;
  readonly fingerprint?: string;
  readonly overdueAfterMs?: number;
};

export interface LockHolder {
  readonly fence: number;
  readonly metadata: Json | undefined;
}

export function jobMetadataOf(holder: LockHolder | undefined): Partial<JobLeaseMetadata> {
  return Object(holder?.metadata);
}

/** `now` is the server's time. A fencing token is also the time of its grant, in microseconds. */
export function isOverdue(holder: LockHolder | undefined, now: number): boolean {
  const { overdueAfterMs } = jobMetadataOf(holder);
  return !!holder && overdueAfterMs !== undefined && now - Math.floor(holder.fence / 1000) > overdueAfterMs;
}
