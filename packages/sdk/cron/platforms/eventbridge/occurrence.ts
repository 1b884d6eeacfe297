import { invalid } from "../../../core/errors.ts";

/**
 * An event of an EventBridge rule, or the input of an EventBridge Scheduler schedule (see
 * docs/guides/cron/aws-eventbridge.md).
 */
export interface ScheduledEvent {
  readonly time: string;
  readonly resources: readonly string[];
}

const RULE = /^arn:[^:]+:events:[^:]*:[^:]*:rule\/(.+)$/;
const SCHEDULE = /^arn:[^:]+:scheduler:[^:]*:[^:]*:schedule\/([^/]+\/[^/]+)$/;

/**
 * Identifies the run of an AWS EventBridge event. The job is the rule, or group and name of the schedule
 * (`default/report`), in all regions and accounts. The occurrence is the event's time.
 *
 * Prefer {@link withEventBridge}. With this function, all targets of a rule share one job name, so only one of them runs.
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
      "fromEventBridge needs an event with a time, and with the ARN of its rule or schedule in resources. For EventBridge Scheduler, " +
        'set the input to {"time": "<aws.scheduler.scheduled-time>", "resources": ["<aws.scheduler.schedule-arn>"]}.',
    );
  return { job, occurrence: event.time };
}
