import { invalid } from "../../../core/errors.ts";

/**
 * An EventBridge rule's event, or an EventBridge Scheduler schedule's input (see docs/guides/cron/aws-eventbridge.md).
 */
export interface ScheduledEvent {
  readonly time: string;
  readonly resources: readonly string[];
}

const RULE = /^arn:[^:]+:events:[^:]*:[^:]*:rule\/(.+)$/;
const SCHEDULE = /^arn:[^:]+:scheduler:[^:]*:[^:]*:schedule\/([^/]+\/[^/]+)$/;

/**
 * Identifies the run for an AWS EventBridge event. The job name is the rule name, or the schedule's group and name
 * (`default/report`), regardless of region or account. The occurrence is the event's time.
 *
 * Prefer {@link withEventBridge}. With this function, all of a rule's targets share one job name, so only one of them
 * runs.
 *
 * @throws HoldfastError `invalid-argument` for other events.
 */
export function fromEventBridge(event: ScheduledEvent): {
  readonly job: string;
  readonly occurrence: string;
} {
  const [arn = ""] = Array.isArray(event?.resources) ? event.resources : [];
  const job = (RULE.exec(arn) ?? SCHEDULE.exec(arn))?.[1];
  if (job === undefined || typeof event.time !== "string" || event.time === "")
    throw invalid(
      "fromEventBridge needs an event with a time field and a rule or schedule ARN in resources. For EventBridge Scheduler, " +
        'set the input to {"time": "<aws.scheduler.scheduled-time>", "resources": ["<aws.scheduler.schedule-arn>"]}.',
    );
  return { job, occurrence: event.time };
}
