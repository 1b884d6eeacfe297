import type { Outcome } from "@holdfast/sdk/cron";
import { formatDuration, formatTimestamp } from "./terminal-text.ts";

const MINUTE_MS = 60_000;

interface MessageOptions {
  readonly startedMs: number;
  readonly verbose: boolean;
  readonly quiet: boolean;
  readonly force?: boolean | undefined;
  readonly oncePer?: string | undefined;
  /** The value of `--time-zone`. */
  readonly timeZone?: string | undefined;
}

/** Routine runs are silent because cron(8) emails all output. */
export function outcomeMessages(outcome: Outcome<void>, messageOptions: MessageOptions): string[] {
  const messages: string[] = [];
  const latenessMs = "lateMs" in outcome ? outcome.lateMs : undefined;
  if (outcome.outcome === "skipped" && outcome.why === "succeeded") {
    if (
      messageOptions.verbose ||
      latenessMs !== undefined ||
      (!messageOptions.quiet && mayBeManualRun(outcome.occurrence, messageOptions))
    )
      messages.push(
        describeOutcome(outcome) + (messageOptions.force ? "" : " To run it again, add --force."),
      );
  } else if (messageOptions.verbose) messages.push(describeOutcome(outcome));
  if (latenessMs !== undefined)
    messages.push(
      `this run is off schedule: it started ${formatDuration(latenessMs - (latenessMs % MINUTE_MS))} after the last scheduled time. ` +
        "If the scheduler wasn't delayed, it probably uses a different time zone" +
        (messageOptions.timeZone
          ? ` than ${messageOptions.timeZone}.`
          : ". Pass that zone with --time-zone."),
    );
  if (outcome.outcome === "ran" && !outcome.recorded)
    messages.push(
      "the command succeeded, but the result isn't recorded yet. If the database doesn't respond before the lease " +
        "expires, another invocation may run the command again.",
    );
  return messages;
}

/**
 * Whether the run might be manual: it has a terminal, or didn't start within a minute of its scheduled time. With
 * `--once-per`, a trigger at another time is routine.
 */
function mayBeManualRun(occurrence: string, { startedMs, oncePer }: MessageOptions): boolean {
  const isOnTime = Math.abs(startedMs - Date.parse(occurrence)) < MINUTE_MS;
  return (!isOnTime && !oncePer) || process.stderr.isTTY === true;
}

function describeOutcome(outcome: Outcome<void>): string {
  const runLabel = `${outcome.job} ${outcome.occurrence}`;
  switch (outcome.outcome) {
    case "ran":
      return `${runLabel}: succeeded after ${formatDuration(outcome.durationMs)}, attempt ${outcome.attempt}.`;
    case "waited":
      return `${runLabel}: succeeded in another process while this one waited.`;
    case "skipped":
      return `${runLabel}: skipped: ${describeSkip(outcome)}.`;
    default:
      return `${runLabel}: no attempts left.`;
  }
}

function describeSkip(outcome: Extract<Outcome<void>, { outcome: "skipped" }>): string {
  if (outcome.why === "succeeded") return `it succeeded at ${formatTimestamp(outcome.endedAt.getTime())}`;
  if (outcome.why === "running") return "it is running elsewhere";
  if (outcome.why === "overlap") return "another occurrence is running";
  return `another occurrence started recently; this one can start in ${formatDuration(outcome.retryAfterMs ?? 0)}`;
}
