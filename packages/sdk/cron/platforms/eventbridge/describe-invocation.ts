import type { DeliveryOrigin } from "../../job/delivery-origin.ts";
import { parseTime } from "../../schedule/iso-time.ts";
import { type ExtraRun, logRejection, parseExtraRun } from "../extra-run.ts";
import { type DescribeResend, shellQuote } from "../failed-run-advice.ts";
import { shortenTriggerName } from "../shorten-trigger-name.ts";
import { describeSource } from "./describe-source.ts";
import {
  describeInvalidTime,
  EVENT_INPUT_ADVICE,
  RULE_ARN_PATTERN,
  readEvent,
  type ScheduledEvent,
} from "./identify-occurrence.ts";

/** The part of Lambda's `context` that `withEventBridge` needs. */
export interface LambdaContext {
  /** The invocation's ID, which stays the same when Lambda retries it. */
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
  /** Set for a rule, which always uses UTC. A Scheduler schedule can have its own zone. */
  readonly timeZone?: "UTC";
  readonly extraRun?: ExtraRun;
  readonly describeResend: DescribeResend;
}

/** The input may contain secrets, so it isn't logged. But the handler needs it, and the run's source includes it. */
const ADD_INPUT =
  "adding any other fields of the target's original input, which are part of the run's identity";

/**
 * The occurrence matches the one from `fromEventBridge`, so `withEventBridge` and code that passes
 * `fromEventBridge(event)` to `cron.run` recognize each other's runs. Each rule counts as a separate trigger, so two
 * rules that fire at the same time both run.
 *
 * @throws HoldfastError `invalid-argument` if the event has no scheduled time and doesn't name an extra run.
 */
export async function describeInvocation(
  job: string,
  event: unknown,
  { invokedFunctionArn }: LambdaContext,
): Promise<Invocation> {
  const parsedEvent = readEvent(event);
  if ("cause" in parsedEvent)
    return describeExtraRun(job, event, `${parsedEvent.cause}. ${parsedEvent.fix}`, invokedFunctionArn);
  const { occurrence } = parsedEvent;
  const scheduledAt = parseTime(occurrence);
  if (scheduledAt === undefined)
    console.warn(
      `holdfast: identifying this invocation of ${job} by an ID, because ${describeInvalidTime(occurrence)}. ` +
        `Later events with the same value are skipped as duplicates. ${EVENT_INPUT_ADVICE}`,
    );
  const source = describeSource(event as object, invokedFunctionArn);
  const resentEvent = { time: occurrence, resources: [(event as ScheduledEvent).resources[0]] };
  return {
    occurrence,
    scheduledAt,
    ...(RULE_ARN_PATTERN.test(String(resentEvent.resources[0])) && { timeZone: "UTC" }),
    origin: { trigger: await shortenTriggerName(parsedEvent.job), source },
    describeResend: () =>
      `let Lambda retry it, or send its event again, ${ADD_INPUT}:${formatInvoke(invokedFunctionArn, resentEvent)}`,
  };
}

/** @param notScheduledCause - Why the event doesn't identify a scheduled run, and how to fix that. */
function describeExtraRun(
  job: string,
  event: unknown,
  notScheduledCause: string,
  functionArn: string | undefined,
): Invocation {
  const scheduledEvent = { time: "<scheduled time>", resources: ["<rule or schedule ARN>"] };
  const commands = {
    finishScheduledRun: `send its event again, ${ADD_INPUT}:${formatInvoke(functionArn, scheduledEvent)}`,
    startExtraRun: `name an extra run in an event that has no time:${formatInvoke(functionArn, { extraRun: "<name>" })}`,
  };
  const { extraRun: name, time } = Object(event) as { readonly extraRun?: unknown; readonly time?: unknown };
  // An event with a bad time may be from a misconfigured schedule, whose later runs would all be skipped as duplicates.
  if (name === undefined || time !== undefined) throw logRejection(job, notScheduledCause, commands);
  const extraRun = parseExtraRun(job, name, commands);
  return {
    occurrence: extraRun.occurrence,
    origin: {},
    extraRun,
    describeResend: () =>
      `send its name again, adding any other fields of its event:${formatInvoke(functionArn, { extraRun: extraRun.name })}`,
  };
}

function formatInvoke(functionArn: string | undefined, event: object): string {
  const region = functionArn?.split(":")[3];
  return (
    `\n  aws lambda invoke --function-name ${shellQuote(functionArn ?? "<function>")}` +
    (region ? ` --region ${shellQuote(region)}` : "") +
    ` --cli-binary-format raw-in-base64-out --payload ${shellQuote(JSON.stringify(event))} /dev/stdout`
  );
}
