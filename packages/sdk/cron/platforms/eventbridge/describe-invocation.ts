import type { DeliveryOrigin } from "../../job/delivery-origin.ts";
import { parseTime } from "../../schedule/iso-time.ts";
import { shortenTriggerName } from "../shorten-trigger-name.ts";
import {
  describeInvalidTime,
  EVENT_INPUT_ADVICE,
  NO_TIME_PROBLEM,
  readEvent,
} from "./identify-occurrence.ts";

interface Invocation {
  readonly occurrence: string;
  readonly origin: DeliveryOrigin;
  readonly scheduledAt?: number | undefined;
}

/**
 * The occurrence matches the one from `fromEventBridge`, so `withEventBridge` and code that passes
 * `fromEventBridge(event)` to `cron.run` recognize each other's runs. Each rule counts as a separate trigger, so two
 * rules that fire at the same time both run.
 */
export async function describeInvocation(
  job: string,
  event: unknown,
  requestId: string | undefined,
): Promise<Invocation> {
  const parsedEvent = readEvent(event);
  // Treat an event dated 1970 as a manual run. That's the date of the sample event in the Lambda console and the SAM
  // CLI.
  const identityOrProblem =
    "occurrence" in parsedEvent && Date.parse(parsedEvent.occurrence) === 0 ? NO_TIME_PROBLEM : parsedEvent;
  if ("cause" in identityOrProblem) {
    // Warn, because this may be a scheduled run: a target with a constant input looks exactly like a console test.
    console.warn(
      `holdfast: treating this invocation of ${job} as a manual run, because ${identityOrProblem.cause}. ` +
        `A duplicate trigger would rerun the job. ${identityOrProblem.fix}`,
    );
    // Lambda keeps the request ID when it retries, so its retries are the same occurrence.
    return { occurrence: `by hand ${requestId || crypto.randomUUID()}`, origin: {} };
  }
  const { occurrence } = identityOrProblem;
  const scheduledAt = parseTime(occurrence);
  if (scheduledAt === undefined)
    console.warn(
      `holdfast: identifying this invocation of ${job} by an ID, because ${describeInvalidTime(occurrence)}. ` +
        `Later events with the same value are skipped as duplicates. ${EVENT_INPUT_ADVICE}`,
    );
  return { occurrence, scheduledAt, origin: { trigger: await shortenTriggerName(identityOrProblem.job) } };
}
