import type { Outcome } from "../job/delivery-outcome.ts";
import { isExtraRun, type JobTask } from "../schedule/occurrence.ts";

/** Returns how to send a delivery's request again, in words that follow "To finish it, ". */
export type DescribeResend = (task: JobTask) => string;

export function formatRunCall({ job, occurrence }: JobTask, moreOptions = ""): string {
  return `cron.run({ job: ${JSON.stringify(job)}, occurrence: ${JSON.stringify(occurrence)}${moreOptions} }, work)`;
}

/** Resending doesn't help once the attempts are used up, and an extra run would repeat the finished steps. */
export function describeForce(task: JobTask): string {
  return `To run it again without repeating its finished steps, call ${formatRunCall(task, ", force: true")}.`;
}

/** For a request that's matched to its run by the time at which it arrives. */
export function describeOlderRun(task: JobTask): string {
  return `That request reaches only the latest due run. Once a later one is due, call ${formatRunCall(task)} instead.`;
}

/** Logs how to finish a run that failed. Any other request could be another run, which would repeat its work. */
export function logHowToFinish(outcome: Outcome<unknown>, describeResend: DescribeResend | undefined): void {
  const { job, occurrence } = outcome;
  if (outcome.outcome === "gave-up")
    console.error(`holdfast: ${job} ${occurrence} has no attempts left. ${describeForce(outcome)}`);
  if (outcome.outcome !== "failed" || !describeResend) return;
  const runKind = isExtraRun(occurrence) ? "this extra run" : "it";
  console.error(
    `holdfast: ${job} ${occurrence} is unfinished. To finish ${runKind}, ${describeResend(outcome)}`,
  );
}

/** Quotes an argument for a POSIX shell. */
export function shellQuote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
