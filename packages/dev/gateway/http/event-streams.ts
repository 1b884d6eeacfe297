import { PassThrough } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import type { GatewayResponse, Reply } from "../encode-reply.ts";
import { ErrorReply } from "../engine/redis-connection.ts";
import type { FaultRequest } from "../execution/fault.ts";
import { runWithFaults } from "../execution/inject-fault.ts";
import { HttpError } from "./http-error.ts";
import { decodeSegment } from "./parse-request.ts";
import {
  type AuthorizedContext,
  CORS_HEADERS,
  type GatewayDeps,
  httpFaultTransport,
} from "./request-context-and-auth.ts";

const EVENT_STREAM_HEADERS = {
  ...CORS_HEADERS,
  "content-type": "text/event-stream",
  "cache-control": "no-cache",
  // Prevents proxy buffering.
  "x-accel-buffering": "no",
};

/** Whether the client accepts an event stream. Wildcards count, because curl and fetch accept any type by default. */
const acceptsEventStream = (acceptHeader: string | undefined): boolean =>
  acceptHeader === undefined || /text\/event-stream|text\/\*|\*\/\*/i.test(acceptHeader);

/** The rest of the path is the channel name, including slashes, because clients don't encode it. */
const parseChannel = (segments: readonly string[]): string => {
  const channel = segments.map(decodeSegment).join("/");
  if (channel === "") throw new HttpError("ERR the channel is missing: use /subscribe/<channel>");
  return channel;
};

export const parseStreamCommand = ({ incoming, target }: AuthorizedContext): string[] | undefined => {
  const [streamKind, ...laterSegments] = target.segments;
  if (incoming.method === "HEAD") return undefined;
  if (streamKind === "subscribe" || streamKind === "psubscribe")
    return [streamKind.toUpperCase(), parseChannel(laterSegments)];
  return streamKind === "monitor" && laterSegments.length === 0 ? ["MONITOR"] : undefined;
};

export const serveStream = async (
  deps: GatewayDeps,
  context: AuthorizedContext,
  command: readonly string[],
): Promise<GatewayResponse | undefined> => {
  const { closeSignal, faults, meter } = deps;
  const { access, incoming, outgoing, target } = context;
  meter.used.commands++;
  if (!acceptsEventStream(incoming.headers.accept))
    throw new HttpError("ERR this endpoint requires the header Accept: text/event-stream");
  if (command[0] === "MONITOR" && access !== "full")
    throw new HttpError("NOPERM this user has no permissions to run the 'monitor' command or its subcommand");
  const request = { path: `/${target.segments.join("/")}`, commands: [[...command]] };
  const matchedFaults = faults.take(() => request, true);
  const cutStreamFault = matchedFaults.find(({ action }) => action === "cut-stream");
  const dropConnection = () => void incoming.socket.destroy();
  return runWithFaults(
    matchedFaults,
    httpFaultTransport(context, deps),
    async () => {
      const eventStream = await openEventStream(deps, command, request, dropConnection);
      outgoing.once("close", () => eventStream.destroy());
      if (outgoing.closed) eventStream.destroy();
      return eventStream;
    },
    async (eventStream) => {
      if (faults.replyMs > 0) await delay(faults.replyMs, undefined, { signal: closeSignal });
      outgoing.writeHead(200, EVENT_STREAM_HEADERS);
      eventStream.pipe(outgoing);
      // Open the stream before cutting it, so the client receives the headers.
      if (cutStreamFault) setTimeout(dropConnection, cutStreamFault.delayMs ?? 0).unref();
      return undefined;
    },
  );
};

/**
 * Formats one event. In a multiline payload, the first line starts with `data: ` and the others with `data:` (no
 * space). Upstash's client would treat every `data: ` line as a separate message, but it ignores lines without the
 * space. Standards-compliant clients get the whole payload.
 */
const formatEvent = (data: string): string => {
  const [firstLine, ...otherLines] = data.split("\n");
  // SSE parsers strip one leading space, so add one to lines that start with a space.
  const continuationLines = otherLines.map((line) => `data:${line.startsWith(" ") ? " " : ""}${line}\n`);
  return `data: ${firstLine}\n${continuationLines.join("")}\n`;
};

/** Formats a reply, such as `message,<channel>,<message>` or a MONITOR line. */
const formatReply = (reply: Reply): string => {
  if (Array.isArray(reply)) return reply.map(String).join(",");
  const line = String(reply);
  // The embedded engine has no client addresses. Upstash shows zeros in that case.
  return line === "OK" ? '"OK"' : line.replace(/^(\S+ \[\d+) \]/, "$1 0.0.0.0:0]");
};

/** To limit memory use, disconnect clients whose unread data reaches this size, as Redis does. */
const MAX_BACKLOG_BYTES = 32 * 1_048_576;

/**
 * Opens a dedicated engine connection and converts its messages to server-sent events. Resolves after the engine
 * confirms the command, so no message published after the response headers is missed.
 *
 * @param dropConnection - Drops the client's connection. It's used when a client falls too far behind, because ending
 * the stream normally would hide that messages were lost.
 * @returns The event stream. It ends when the engine connection closes, and destroying it closes that connection.
 * @throws EngineUnavailableError
 */
const openEventStream = async (
  { engine, faults, meter }: GatewayDeps,
  command: readonly string[],
  request: FaultRequest,
  dropConnection: () => void,
): Promise<PassThrough> => {
  const connection = await engine.open();
  const eventStream = new PassThrough();
  const delayTimers = new Set<NodeJS.Timeout>();
  const writeEvent = (reply: Reply): void => {
    const eventText = formatEvent(formatReply(reply));
    eventStream.write(eventText);
    meter.used.bytesOut += Buffer.byteLength(eventText);
    if (eventStream.writableLength >= MAX_BACKLOG_BYTES) dropConnection();
  };
  const writeWithLatency = (reply: Reply): void => {
    if (faults.replyMs === 0 && delayTimers.size === 0) {
      writeEvent(reply);
      return;
    }
    const timer = setTimeout(() => {
      delayTimers.delete(timer);
      writeEvent(reply);
    }, faults.replyMs);
    delayTimers.add(timer);
  };
  connection.onClose(() => {
    delayTimers.forEach(clearTimeout);
    eventStream.end();
  });
  eventStream.once("close", () => connection.close());
  try {
    await connection.streamReplies(command, writeWithLatency);
    connection.onClose(faults.register({ request, cut: dropConnection }));
    return eventStream;
  } catch (error) {
    connection.close();
    // The Redis user may lack permission for the channel.
    throw error instanceof ErrorReply ? new HttpError(error.message) : error;
  }
};
