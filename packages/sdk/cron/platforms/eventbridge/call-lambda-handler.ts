import { onAbort } from "../../../core/abort-signals.ts";
import { invalid } from "../../../core/errors.ts";
import { signalUseOf } from "../../../runs/attempt/signal-use.ts";
import type { WithRun } from "../attach-run-property.ts";
import { overrideMethods } from "../override-methods.ts";

/** Accepts an async function with the `Handler` type of `@types/aws-lambda`, which always declares a callback. */
export type LambdaHandler<Event, Context, Result> = (
  event: Event,
  context: WithRun<Context>,
  callback: never,
  // biome-ignore lint/suspicious/noConfusingVoidType: `Handler` returns this union.
) => Promise<Result> | void;

/**
 * After a callback, Lambda waits for the event loop to empty, which a wrapper can't do. So the run would succeed, and
 * Lambda would freeze the process with work still pending.
 *
 * @throws HoldfastError `invalid-argument` if the handler declares a third parameter.
 */
export function rejectCallbackHandler(handler: { readonly length: number }): void {
  if (handler.length > 2) throw callbackError();
}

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
    // Unlike a callback, they never wait for pending work, so ending the run loses none.
    const handlerContext =
      "succeed" in context ? overrideMethods(context, { succeed: resolve, fail, done }) : context;
    // Rest parameters, a default value, or a wrapper can hide a callback from `rejectCallbackHandler`. Log the error
    // too, because a wrapper's promise may have ended the run already.
    const rejectCallback = () => {
      const error = callbackError();
      console.error(`holdfast: ${error.message}`);
      reject(error);
    };
    const returnValue = handler(event, handlerContext, rejectCallback as never);
    if (typeof returnValue?.then === "function") returnValue.then(resolve, reject);
    else onAbort(signalUseOf(context.run).signal, () => reject(handlerUnfinishedError()));
  });
  // A list has no status, and a step's placeholder, which is a list, throws if it's read.
  if (Array.isArray(result)) return result;
  const { statusCode: status } = Object(result) as { readonly statusCode?: unknown };
  if (typeof status === "number" && status >= 400)
    throw new Error(`the handler returned statusCode ${status}.`);
  return result;
}

function callbackError(): Error {
  return invalid(
    "withEventBridge doesn't support a handler that takes a callback, because Lambda would freeze its pending work. " +
      "Make it an async function of (event, context) that awaits its work. Apply any middleware that takes a " +
      "callback outside withEventBridge.",
  );
}

function handlerUnfinishedError(): Error {
  return invalid(
    "the withEventBridge handler didn't return a promise. Make it an async function that awaits its work.",
  );
}
