import { invalid } from "../../../core/errors.ts";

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

const RULE_ARN_PATTERN = /^arn:[^:]+:events:[^:]*:[^:]*:rule\/(.+)$/;
const SCHEDULE_ARN_PATTERN = /^arn:[^:]+:scheduler:[^:]*:[^:]*:schedule\/([^/]+\/[^/]+)$/;
/**
 * A `time` identifies a run only if it contains a date, an epoch time, or an execution ID. Later events could repeat
 * any other value, which would make them all duplicates.
 */
const RUN_ID_PATTERNS = [
  // 2026-01-31, 2026/1/31, 2026-W05, or 20260131
  /(?<!\d)(19|20)\d\d([-/.]w?\d\d?(?!\d)|[01]\d[0-3]\d)/i,
  // 31.1.2026
  /\d[-/.]\d\d?[-/.]20\d\d/,
  // 31 Jan 2026, or January 31, 2026
  /(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ ,./-]+(\d.*)?(19|20)\d\d/i,
  // Seconds, or a finer unit, since the epoch
  /(?<!\d)\d{10}(\d{3})*(?!\d)/,
  // A UUID, or 16 or more hex digits
  /[\da-f]{8}(-[\da-f]{4}){3}|[\da-f]{16}/i,
  // 16 or more mixed letters and digits, such as d32c5kddcf5bb8c3
  /(?=[a-z\d]{16})[a-z]*\d+[a-z]/i,
];

export const EVENT_INPUT_ADVICE =
  "In a rule, pass the event unchanged. In Scheduler, set the input to " +
  '{"time": "<aws.scheduler.scheduled-time>", "resources": ["<aws.scheduler.schedule-arn>"]}.';

export const NO_TIME_PROBLEM: EventProblem = {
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
 * runs.
 *
 * @throws HoldfastError `invalid-argument` for other events, or if `time` doesn't contain a date, an epoch time, or a
 * UUID-like execution ID.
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
  return parsedEvent;
}

export function readEvent(event: unknown): RunIdentity | EventProblem {
  const { time, resources } = Object(event) as { readonly time?: unknown; readonly resources?: unknown };
  const arn = Array.isArray(resources) ? String(resources[0]) : "";
  const job = (RULE_ARN_PATTERN.exec(arn) ?? SCHEDULE_ARN_PATTERN.exec(arn))?.[1];
  const timeText = typeof time === "string" ? time : "";
  const identifiesRun = RUN_ID_PATTERNS.some((pattern) => pattern.test(timeText));
  if (job !== undefined && identifiesRun) return { job, occurrence: timeText };
  if (`${timeText} ${job ?? arn}`.includes("aws.scheduler.")) return PLACEHOLDER_PROBLEM;
  return timeText && !identifiesRun
    ? { cause: describeInvalidTime(timeText), fix: EVENT_INPUT_ADVICE }
    : NO_TIME_PROBLEM;
}

export function describeInvalidTime(time: string): string {
  return `its event's time, ${JSON.stringify(time.slice(0, 64))}, isn't a timestamp`;
}
