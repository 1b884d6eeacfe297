import { invalid } from "../../../core/errors.ts";
import type { DeliveryOrigin } from "../../job/delivery-origin.ts";
import { parseTime } from "../../schedule/iso-time.ts";
import { shortenTriggerName } from "../shorten-trigger-name.ts";
import { describeSource } from "./describe-source.ts";
import { describeInvalidTime, EVENT_INPUT_ADVICE, readEvent } from "./identify-occurrence.ts";

/** The part of Lambda's `context` that `withEventBridge` needs. */
export interface LambdaContext {
  /** Identifies a manual run, and stays the same when Lambda retries it. */
  readonly awsRequestId: string;
  /** Tells a duplicate from a delivery to another account or function. */
  readonly invokedFunctionArn?: string;
  /** The time until the function times out. */
  getRemainingTimeInMillis(): number;
}

interface Invocation {
  readonly occurrence: string;
  readonly origin: DeliveryOrigin;
  readonly scheduledAt?: number | undefined;
}

/**
 * The occurrence matches the one from `fromEventBridge`, so `withEventBridge` and code that passes
 * `fromEventBridge(event)` to `cron.run` recognize each other's runs. Each rule counts as a separate trigger, so two
 * rules that fire at the same time both run.
 *
 * @throws HoldfastError `invalid-argument` if the event has no scheduled time and isn't a manual run.
 */
export async function describeInvocation(
  job: string,
  event: unknown,
  { awsRequestId, invokedFunctionArn }: LambdaContext,
): Promise<Invocation> {
  // Lambda keeps the request ID when it retries, so its retries are the same occurrence.
  if (Object(event).manual === true)
    return { occurrence: `by hand ${awsRequestId || crypto.randomUUID()}`, origin: {} };
  const parsedEvent = readEvent(event);
  // A target with a constant input looks exactly like a console test, and running it would run its duplicates too.
  if ("cause" in parsedEvent)
    throw invalid(
      `withEventBridge can't identify this run of ${job}, because ${parsedEvent.cause}. ${parsedEvent.fix} ` +
        'To run the job manually, send the event {"manual": true}.',
    );
  const { occurrence } = parsedEvent;
  const scheduledAt = parseTime(occurrence);
  if (scheduledAt === undefined)
    console.warn(
      `holdfast: identifying this invocation of ${job} by an ID, because ${describeInvalidTime(occurrence)}. ` +
        `Later events with the same value are skipped as duplicates. ${EVENT_INPUT_ADVICE}`,
    );
  const source = describeSource(event as object, invokedFunctionArn);
  return { occurrence, scheduledAt, origin: { trigger: await shortenTriggerName(parsedEvent.job), source } };
}
