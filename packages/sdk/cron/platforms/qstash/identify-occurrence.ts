import { invalid } from "../../../core/errors.ts";

/**
 * Identifies the run for a QStash request. The job name is the schedule ID. The occurrence is the message ID, which
 * stays the same across retries. Verify the signature first.
 *
 * Prefer {@link withQStash}. With this function, a manual run has a different job name than the schedule, so the two
 * can overlap.
 *
 * @param job - The job name for messages sent without a schedule.
 * @throws HoldfastError `invalid-argument` for a request without QStash's headers.
 */
export function fromQStash(
  { headers }: { readonly headers: Headers },
  job?: string,
): { readonly job: string; readonly occurrence: string } {
  const occurrence = headers.get("upstash-message-id");
  const jobName = headers.get("upstash-schedule-id") ?? job;
  if (!occurrence || !jobName)
    throw invalid(
      `fromQStash found no ${occurrence ? "upstash-schedule-id header: pass a job name" : "upstash-message-id header: is this request from QStash?"}`,
    );
  return { job: jobName, occurrence };
}
