import { connectionFailedMessage } from "../../../core/store/fetch-failure.ts";
import { HoldfastError, type Reply, type SendOutcome, type Transport } from "../../../core/store/index.ts";
import { isDatabaseStoppedError } from "../../../core/store/server-error.ts";
import type { Connection, SendCommand } from "./client-connection.ts";

/**
 * Sends commands through the client. The client may queue a command and send it after the attempt has timed out, but
 * it's safe for a script to run late (see `Store`).
 *
 * @param sendSingleCommand - Sends a single command.
 */
export function createTransportSend(
  connection: Connection,
  sendSingleCommand: SendCommand = connection.send,
): Transport["send"] {
  const { sendBatch } = connection;
  return async (commands, getSignal) => {
    try {
      if (commands.length === 1 || typeof sendBatch === "string")
        return [decodeReply(await sendSingleCommand(commands[0] ?? [], getSignal))];
      const settledReplies = await sendBatch(commands, getSignal);
      return settledReplies.map((result) =>
        result.status === "rejected"
          ? decodeError(connection, result.reason, commands)
          : decodeReply(result.value),
      );
    } catch (error) {
      return [decodeError(connection, error, commands)];
    }
  };
}

function decodeReply(reply: unknown): SendOutcome {
  return isReply(reply) ? { result: reply } : UNEXPECTED_REPLY;
}

const UNEXPECTED_REPLY = {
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
const ERROR_CODE_PATTERN = /^[A-Z][A-Z0-9]+( |$)/;

/**
 * Keeps only the error's message, because ioredis and node-redis attach the command's keys and arguments to the error.
 */
function decodeError(
  connection: Connection,
  error: unknown,
  commands: readonly (readonly string[])[],
): SendOutcome {
  const { message = "", code } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
  if (isSubscriberModeError(message)) throw unusableClientError(connection, SUBSCRIBER_MODE_MESSAGE);
  if (/^(MOVED|ASK) /.test(message)) throw new HoldfastError("refused", CLUSTER_UNSUPPORTED_MESSAGE);
  // The server's reply to a long command sent before authentication.
  if (message.includes("unauthenticated")) return { error: "NOAUTH" };
  if (ERROR_CODE_PATTERN.test(message) || isDatabaseStoppedError(message)) return { error: message };
  if (message === "Command timed out") return { retry: "timeout", text: "the client's command timed out" };
  return { retry: "network", text: connectionFailedMessage(String(code), error as Error, commands.flat()) };
}

const CLUSTER_UNSUPPORTED_MESSAGE =
  "the server belongs to a Redis Cluster, which this client does not support: use new Cluster(nodes) from ioredis or createCluster from node-redis.";
export const SUBSCRIBER_MODE_MESSAGE: string =
  "the client is subscribed to channels and cannot send other commands; give the store its own client, such as client.duplicate().";

function isSubscriberModeError(message: string): boolean {
  return /only \(P(\|S)?\)SUBSCRIBE|in subscriber mode/.test(message);
}

export function unusableClientError({ maker }: Connection, reason: string): HoldfastError {
  return new HoldfastError("invalid-argument", `${maker}: ${reason}`);
}
