import type { Context } from "aws-lambda";
import { sleep } from "../../../support/virtual-time/sleep.ts";

export const RULE_ARN_PREFIX = "arn:aws:events:us-east-1:123456789012:rule/";
export const SCHEDULE_ARN_PREFIX = "arn:aws:scheduler:us-east-1:123456789012:schedule/";

export function contextFor(timeoutMs: number, awsRequestId: string = crypto.randomUUID()): Context {
  const deadline = Date.now() + timeoutMs;
  return { awsRequestId, getRemainingTimeInMillis: () => Math.max(deadline - Date.now(), 0) } as Context;
}

/** Returns the invocation's outcome as Lambda sees it. */
export function invoke(
  handler: (event: never, context: Context) => Promise<unknown>,
  event: unknown,
  context = contextFor(30_000),
): Promise<string> {
  const outcome = handler(event as never, context).then(
    () => "ok",
    () => "error",
  );
  return Promise.race([outcome, sleep(context.getRemainingTimeInMillis()).then(() => "timeout")]);
}
