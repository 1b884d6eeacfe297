import { latchNameOf } from "@holdfast/sdk/commands";
import { checkName } from "../accounts/rights.ts";
import type { Handler } from "../instance/context.ts";
import { Problem } from "../problem.ts";
import { connect } from "./connection.ts";
import { createEventStream } from "./event-stream.ts";

/** `POST /v1/wake-ups`. Forwards a store channel's messages until either connection closes. */
export const wakeUps: Handler<"wakeUps"> = async (c, { body: { channel } }) => {
  // Only a latch's channel needs a permission check, because anyone who knows the latch name can build it. A waiter's
  // channel name is secret.
  const latch = latchNameOf(channel);
  if (latch !== undefined) checkName(c, latch);
  const { subscribe } = connect(c);
  if (!subscribe)
    throw new Problem(
      "invalid-argument",
      "Quorum (multi-node) locks do not support wake-up channels. Retry the acquire request after retryInMs.",
    );
  const stream = createEventStream(c);
  // The client only receives this once the subscription succeeds.
  stream.send("open", "");
  const { closed } = await subscribe(channel, (message) => stream.send("wake-up", message), stream.ending);
  return stream.respond(() => closed);
};
