import type { Origin } from "../../job/delivery-origin.ts";
import { parseTime } from "../../schedule/iso-time.ts";
import { fitTrigger } from "../trigger-name.ts";
import { describeTime, NO_TIME, readEvent, SET_INPUT } from "./occurrence.ts";

interface Invocation {
  readonly occurrence: string;
  readonly origin: Origin;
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
  const read = readEvent(event);
  // Treat an event dated 1970 as a manual run. That's the date of the sample event in the Lambda console and the SAM
  // CLI.
  const fired = "occurrence" in read && Date.parse(read.occurrence) === 0 ? NO_TIME : read;
  if ("cause" in fired) {
    // Warn, because this may be a scheduled run: a target with a constant input looks exactly like a console test.
    console.warn(
      `holdfast: treating this invocation of ${job} as a manual run, because ${fired.cause}. ` +
        `A duplicate trigger would rerun the job. ${fired.fix}`,
    );
    // Lambda keeps the request ID when it retries, so its retries are the same occurrence.
    return { occurrence: `by hand ${requestId || crypto.randomUUID()}`, origin: {} };
  }
  const { occurrence } = fired;
  const scheduledAt = parseTime(occurrence);
  if (scheduledAt === undefined)
    console.warn(
      `holdfast: identifying this invocation of ${job} by an ID, because ${describeTime(occurrence)}. ` +
        `Later events with the same value are skipped as duplicates. ${SET_INPUT}`,
    );
  return { occurrence, scheduledAt, origin: { trigger: await fitTrigger(fired.job) } };
}
