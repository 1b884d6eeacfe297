import { onAbort } from "../../../core/abort-signals.ts";
import { invalid } from "../../../core/errors.ts";
import type { WithRun } from "../attach-run-property.ts";
import { overrideMethods } from "../override-methods.ts";

/** Accepts the `Handler` type of `@types/aws-lambda`. */
export type LambdaHandler<Event, Context, Result> = (
  event: Event,
  context: WithRun<Context>,
  callback: (error?: Error | string | null, result?: Result) => void,
  // biome-ignore lint/suspicious/noConfusingVoidType: a handler that uses the callback returns void.
) => Promise<Result> | void;

/**
 * A handler that returns something other than a promise doesn't count as finished, because its work may still be
 * running.
 *
 * @throws The handler's error, or an error for a `statusCode` of 400 or higher, whatever other fields it comes with.
 */
export async function callHandler<Event, Context, Result>(
  handler: LambdaHandler<Event, Context, Result>,
  event: Event,
  context: WithRun<Context>,
): Promise<Result | undefined> {
  const result = await new Promise<Result | undefined>((resolve, reject) => {
    const done = (error?: unknown, value?: Result) => (error ? reject(error) : resolve(value));
    const fail = (error?: unknown) => reject(error ?? new Error("the handler called context.fail()."));
    // Up to Node.js 22, these methods end the invocation, and Lambda would freeze it before the run is recorded.
    const handlerContext =
      "succeed" in context ? overrideMethods(context, { succeed: resolve, fail, done }) : context;
    const returnValue = handler(event, handlerContext, done);
    if (typeof returnValue?.then === "function") returnValue.then(resolve, reject);
    else onAbort(context.run.signal, () => reject(handlerUnfinishedError()));
  });
  // A list has no status, and a step's placeholder, which is a list, throws if it's read.
  if (Array.isArray(result)) return result;
  const { statusCode: status } = Object(result) as { readonly statusCode?: unknown };
  if (typeof status === "number" && status >= 400)
    throw new Error(`the handler returned statusCode ${status}.`);
  return result;
}

function handlerUnfinishedError(): Error {
  return invalid(
    "the withEventBridge handler didn't return a promise, and didn't call its callback before the run was aborted. " +
      "Make it an async function that awaits its work.",
  );
}
