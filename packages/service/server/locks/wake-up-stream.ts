import { latchNameOf } from "@holdfast/sdk/commands";
import { NoStreamsError } from "@holdfast/sdk/internal";
import { checkName } from "../accounts/permissions.ts";
import type { Handler } from "../instance/handler-types.ts";
import { Problem } from "../problem-response.ts";
import { createEventStream } from "./server-sent-events.ts";
import { connectToLockStore } from "./store-connection.ts";

/** `POST /v1/wake-ups`. Forwards a store channel's messages until either connection closes. */
export const wakeUps: Handler<"wakeUps"> = async (c, { body: { channel } }) => {
  // Only a latch's channel needs a permission check, because anyone who knows the latch name can build it. A waiter's
  // channel name is secret.
  const latchName = latchNameOf(channel);
  if (latchName !== undefined) checkName(c, latchName);
  const { subscribe } = connectToLockStore(c);
  if (!subscribe) throw unsupportedProblem("Quorum (multi-node) locks do not support wake-up channels.");
  const stream = createEventStream(c);
  // The client only receives this once the subscription succeeds.
  stream.send("open", "");
  const forwardWakeUp = (message: string) => stream.send("wake-up", message);
  const { closed } = await subscribe(channel, forwardWakeUp, stream.stopSignal).catch((error: unknown) => {
    throw error instanceof NoStreamsError
      ? unsupportedProblem("The database does not support subscriptions.")
      : error;
  });
  return stream.respond(() => closed);
};

/** Not a 503, because nothing is down: clients fall back to polling. */
function unsupportedProblem(reason: string): Problem {
  return new Problem("invalid-argument", `${reason} Retry the acquire request after retryInMs.`);
}
