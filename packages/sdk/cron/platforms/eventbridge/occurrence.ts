import { invalid } from "../../../core/errors.ts";

/**
 * An EventBridge rule's event, or an EventBridge Scheduler schedule's input (see docs/guides/cron/aws-eventbridge.md).
 */
export interface ScheduledEvent {
  readonly time: string;
  readonly resources: readonly string[];
}

interface Fired {
  readonly job: string;
  readonly occurrence: string;
}

/** Why an event doesn't identify a run, and how to fix that. */
interface Problem {
  readonly cause: string;
  readonly fix: string;
}

const RULE = /^arn:[^:]+:events:[^:]*:[^:]*:rule\/(.+)$/;
const SCHEDULE = /^arn:[^:]+:scheduler:[^:]*:[^:]*:schedule\/([^/]+\/[^/]+)$/;
/**
 * Matches a `time` that later events would repeat, which would make them all duplicates: text without digits, a
 * template's placeholder (escaped or not), or a time of day. Other values are still accepted as IDs, because some
 * inputs put one there, such as the time followed by a tenant.
 */
const CONSTANT = /^\s*(\D*$|[<{[$%&#\\]|\d\d?(:\d\d)*\D*$)(?!.*\d{4}-\d\d-\d\d)/;

export const SET_INPUT =
  "In a rule, pass the event unchanged. In Scheduler, set the input to " +
  '{"time": "<aws.scheduler.scheduled-time>", "resources": ["<aws.scheduler.schedule-arn>"]}.';

export const NO_TIME: Problem = { cause: "its event has no scheduled time or ARN", fix: SET_INPUT };

const UNREPLACED: Problem = {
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
 * @throws HoldfastError `invalid-argument` for other events, or if `time` is a word, a time of day, or an unreplaced
 * placeholder.
 */
export function fromEventBridge(event: ScheduledEvent): {
  readonly job: string;
  readonly occurrence: string;
} {
  const read = readEvent(event);
  if ("cause" in read)
    throw invalid(`fromEventBridge can't identify this run, because ${read.cause}. ${read.fix}`);
  return read;
}

export function readEvent(event: unknown): Fired | Problem {
  const { time, resources } = Object(event) as { readonly time?: unknown; readonly resources?: unknown };
  const arn = Array.isArray(resources) ? String(resources[0]) : "";
  const job = (RULE.exec(arn) ?? SCHEDULE.exec(arn))?.[1];
  const text = typeof time === "string" ? time : "";
  const isConstant = CONSTANT.test(text);
  if (job !== undefined && !isConstant) return { job, occurrence: text };
  if (`${text} ${job ?? arn}`.includes("aws.scheduler.")) return UNREPLACED;
  return text && isConstant ? { cause: describeTime(text), fix: SET_INPUT } : NO_TIME;
}

export function describeTime(time: string): string {
  return `its event's time, ${JSON.stringify(time.slice(0, 64))}, isn't a timestamp`;
}
