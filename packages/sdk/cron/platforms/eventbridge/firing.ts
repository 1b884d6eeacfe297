import type { Origin } from "../../job/origin.ts";
import { fitTrigger } from "../trigger.ts";
import { fromEventBridge, type ScheduledEvent } from "./occurrence.ts";

/**
 * The occurrence matches the one from `fromEventBridge`, so `withEventBridge` and code that passes
 * `fromEventBridge(event)` to `cron.run` recognize each other's runs. Each rule counts as a separate trigger, so two
 * rules that fire at the same time both run.
 */
export async function describeInvocation(
  job: string,
  event: unknown,
  requestId: string | undefined,
): Promise<{ readonly occurrence: string; readonly origin: Origin }> {
  const fired = readEvent(event);
  // Treat an event dated 1970 as a manual run. That's the date of the sample event in the Lambda console and the SAM
  // CLI.
  if (fired && Date.parse(fired.occurrence) !== 0)
    return { occurrence: fired.occurrence, origin: { trigger: await fitTrigger(fired.job) } };
  // Warn, because this may be a scheduled run: a target with a constant input looks exactly like a console test.
  console.warn(
    `holdfast: treating this invocation of ${job} as a manual run, because its event has no scheduled time or ARN. ` +
      "A duplicate trigger would rerun the job. In a rule, pass the event unchanged. In Scheduler, set the input to " +
      '{"time": "<aws.scheduler.scheduled-time>", "resources": ["<aws.scheduler.schedule-arn>"]}.',
  );
  // Lambda keeps the request ID when it retries, so its retries are the same occurrence.
  return { occurrence: `by hand ${requestId || crypto.randomUUID()}`, origin: {} };
}

function readEvent(event: unknown): ReturnType<typeof fromEventBridge> | undefined {
  try {
    return fromEventBridge(event as ScheduledEvent);
  } catch {
    return undefined;
  }
}
