import { streamSSE } from "hono/streaming";
import { latchNameOf } from "../../../sdk/core/commands/channels.ts";
import { checkName } from "../accounts/rights.ts";
import { endOnDisconnect } from "../disconnect.ts";
import type { Handler } from "../instance/context.ts";
import { Problem } from "../problem.ts";
import { connect } from "./connection.ts";

/** Proxies close streams that are silent for too long. */
const ALIVE_EVERY_MS = 15_000;
/** The most messages to buffer for a client that does not read. */
const MAX_UNSENT = 1000;

/** `POST /v1/wake-ups`: forwards the messages of a channel in the store, while both connections last. */
export const wakeUps: Handler<"wakeUps"> = async (c, { body: { channel } }) => {
  // The name of a waiter's channel is secret. That of a latch's channel contains the latch's name, which needs a check.
  const latch = latchNameOf(channel);
  if (latch !== undefined) checkName(c, latch);
  const { subscribe } = connect(c);
  if (!subscribe)
    throw new Problem(
      "invalid-argument",
      "These locks are on several nodes, which have no channels. Repeat the acquire after retryInMs.",
    );
  const end = new AbortController();
  const stop = () => end.abort();
  endOnDisconnect(c.req.raw, end);
  // Buffer messages until the stream has begun.
  const bufferedMessages: string[] = [];
  let forward = (message: string): void => void bufferedMessages.push(message);
  const { closed } = await subscribe(channel, (message) => forward(message), end.signal);
  return streamSSE(c, async (stream) => {
    stream.onAbort(stop);
    let unsent = 0;
    const send = (event: string, data: string) => {
      if (++unsent > MAX_UNSENT) stop();
      void stream.writeSSE({ event, data }).then(() => unsent--, stop);
    };
    forward = (message) => send("wake-up", message);
    send("open", "");
    for (const message of bufferedMessages.splice(0)) forward(message);
    const alive = setInterval(() => void stream.write(": alive\n\n").catch(stop), ALIVE_EVERY_MS);
    await closed;
    clearInterval(alive);
  });
};
