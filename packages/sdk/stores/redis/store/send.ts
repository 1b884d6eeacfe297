import { connectionFailed } from "../../../core/store/fetch-failure.ts";
import { HoldfastError, type Reply, type SendOutcome, type Transport } from "../../../core/store/index.ts";
import { isStoppedError } from "../../../core/store/server-error.ts";
import type { Connection, Send } from "./connection.ts";

/**
 * Sends commands through the client. The client may queue a command and send it after the attempt has timed out, but
 * it's safe for a script to run late (see `Store`).
 *
 * @param sendAlone - Sends a single command.
 */
export function sendOver(connection: Connection, sendAlone: Send = connection.send): Transport["send"] {
  const { sendTogether } = connection;
  return async (commands, signal) => {
    try {
      if (commands.length === 1 || typeof sendTogether === "string")
        return [decode(await sendAlone(commands[0] ?? [], signal))];
      const settled = await sendTogether(commands, signal);
      return settled.map((one) =>
        one.status === "rejected" ? decodeError(connection, one.reason, commands) : decode(one.value),
      );
    } catch (thrown) {
      return [decodeError(connection, thrown, commands)];
    }
  };
}

function decode(reply: unknown): SendOutcome {
  return isReply(reply) ? { result: reply } : NOT_THE_PROTOCOL;
}

const NOT_THE_PROTOCOL = {
  retry: "network",
  text: "the client returned an unexpected type",
  isOutage: false,
} as const;

/** Whether a script could have returned this type. Client options can change reply types. */
function isReply(value: unknown): value is Reply {
  if (Array.isArray(value)) return value.every(isReply);
  return value === null || typeof value === "string" || typeof value === "number";
}

/** Server errors start with a code. Client and system errors don't. */
const CODED = /^[A-Z][A-Z0-9]+( |$)/;

/**
 * Keeps only the error's message, because ioredis and node-redis attach the command's keys and arguments to the error.
 */
function decodeError(
  connection: Connection,
  thrown: unknown,
  commands: readonly (readonly string[])[],
): SendOutcome {
  const { message = "", code } = (thrown ?? {}) as Partial<NodeJS.ErrnoException>;
  if (isSubscribed(message)) throw unusable(connection, ALREADY_SUBSCRIBED);
  if (/^(MOVED|ASK) /.test(message)) throw new HoldfastError("refused", OF_A_CLUSTER);
  // The server's reply to a long command sent before authentication.
  if (message.includes("unauthenticated")) return { error: "NOAUTH" };
  if (CODED.test(message) || isStoppedError(message)) return { error: message };
  if (message === "Command timed out") return { retry: "timeout", text: "the client's command timed out" };
  return { retry: "network", text: connectionFailed(String(code), thrown as Error, commands.flat()) };
}

const OF_A_CLUSTER =
  "the server belongs to a Redis Cluster, which this client does not support: use new Cluster(nodes) from ioredis or createCluster from node-redis.";
export const ALREADY_SUBSCRIBED: string =
  "the client is subscribed to channels and cannot send other commands; give the store its own client, such as client.duplicate().";

function isSubscribed(message: string): boolean {
  return /only \(P(\|S)?\)SUBSCRIBE|in subscriber mode/.test(message);
}

export function unusable({ maker }: Connection, reason: string): HoldfastError {
  return new HoldfastError("invalid-argument", `${maker}: ${reason}`);
}
