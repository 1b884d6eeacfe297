import { invalid } from "../../../core/errors.ts";
import { TASK_LIMITS } from "../../../runs/limits-and-validation.ts";
import { RUN_SOURCE } from "../../job/run-source.ts";
import { describeSource } from "./describe-source.ts";

/**
 * An EventBridge rule's event, or an EventBridge Scheduler schedule's input (see docs/guides/cron/aws-eventbridge.md).
 */
export interface ScheduledEvent {
  readonly time: string;
  readonly resources: readonly string[];
}

interface RunIdentity {
  readonly job: string;
  readonly occurrence: string;
}

/** Why an event doesn't identify a run, and how to fix that. */
interface EventProblem {
  readonly cause: string;
  readonly fix: string;
}

export const RULE_ARN_PATTERN = /^arn:[^:]+:events:[^:]*:[^:]*:rule\/(.+)$/;
const SCHEDULE_ARN_PATTERN = /^arn:[^:]+:scheduler:[^:]*:[^:]*:schedule\/([^/]+\/[^/]+)$/;
/**
 * A `time` identifies a run only if it contains a date or an epoch time. Later events could repeat any other value,
 * which would make them all duplicates.
 */
const DATE_PATTERNS = [
  // 2026-01-31, 2026/1/31, 2026-W05, or 20260131
  /(?<!\d)(19|20)\d\d([-/.]w?\d\d?(?!\d)|[01]\d[0-3]\d)/i,
  // 31.1.2026
  /\d[-/.]\d\d?[-/.]20\d\d/,
  // 31 Jan 2026, or January 31, 2026
  /(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ ,./-]+(\d.*)?(19|20)\d\d/i,
  // Seconds, or a finer unit, since the epoch
  /(?<!\d)\d{10}(\d{3})*(?!\d)/,
];
/**
 * A UUID, or 16 or more mixed letters and digits, such as d32c5kddcf5bb8c3. Scheduler's execution ID is new for each
 * attempt, so it can't identify a run, even next to a date.
 */
const EXECUTION_ID_PATTERN = /[\da-f]{8}(-[\da-f]{4}){3}|(?=[a-z\d]{16})(\d+[a-z]|[a-z]+\d)/;

export const EVENT_INPUT_ADVICE =
  "In a rule, pass the event unchanged. In Scheduler, set the input to " +
  '{"time": "<aws.scheduler.scheduled-time>", "resources": ["<aws.scheduler.schedule-arn>"]}.';

const NO_TIME_PROBLEM: EventProblem = {
  cause: "its event has no scheduled time or ARN",
  fix: EVENT_INPUT_ADVICE,
};

const PLACEHOLDER_PROBLEM: EventProblem = {
  cause: "Scheduler didn't replace the <aws.scheduler.…> placeholders in its event",
  fix:
    "Check their spelling, and that their angle brackets aren't escaped in the schedule's input. Terraform's " +
    "jsonencode escapes them, so use a heredoc instead. Only Scheduler replaces them, so in a rule, remove the input.",
};

/**
 * Identifies the run for an AWS EventBridge event. The job name is the rule name, or the schedule's group and name
 * (`default/report`), regardless of region or account. The occurrence is the event's time.
 *
 * Prefer {@link withEventBridge}. With this function, all of a rule's targets share one job name, so only one of them
 * runs. `cron.run` fails with `kind-mismatch` for another function or input, and for another account unless you set a
 * namespace.
 *
 * @throws HoldfastError `invalid-argument` for other events, or if `time` doesn't contain a date or an epoch time.
 * Scheduler's execution ID is rejected, because it's new for each attempt.
 */
export function fromEventBridge(event: ScheduledEvent): {
  readonly job: string;
  readonly occurrence: string;
} {
  const parsedEvent = readEvent(event);
  if ("cause" in parsedEvent)
    throw invalid(
      `fromEventBridge can't identify this run, because ${parsedEvent.cause}. ${parsedEvent.fix}`,
    );
  const options = { ...parsedEvent, [RUN_SOURCE]: describeSource(event) };
  return options;
}

export function readEvent(event: unknown): RunIdentity | EventProblem {
  const { time, resources } = Object(event) as { readonly time?: unknown; readonly resources?: unknown };
  const arn = Array.isArray(resources) ? String(resources[0]) : "";
  const job = (RULE_ARN_PATTERN.exec(arn) ?? SCHEDULE_ARN_PATTERN.exec(arn))?.[1];
  const timeText = typeof time === "string" ? time : "";
  // That's the date of the sample event in the Lambda console and the SAM CLI.
  if (timeText.startsWith("1970-01-01")) return NO_TIME_PROBLEM;
  const identifiesRun =
    timeText.length <= TASK_LIMITS.occurrenceLength &&
    DATE_PATTERNS.some((pattern) => pattern.test(timeText)) &&
    !EXECUTION_ID_PATTERN.test(timeText);
  if (job !== undefined && identifiesRun) return { job, occurrence: timeText };
  if (`${timeText} ${job ?? arn}`.includes("aws.scheduler.")) return PLACEHOLDER_PROBLEM;
  return timeText && !identifiesRun
    ? { cause: describeInvalidTime(timeText), fix: EVENT_INPUT_ADVICE }
    : NO_TIME_PROBLEM;
}

export function describeInvalidTime(time: string): string {
  return `its event's time, ${JSON.stringify(time.slice(0, 64))}, isn't a timestamp`;
}
