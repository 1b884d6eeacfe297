import { randomUUID } from "node:crypto";
import type { RequestListener } from "node:http";
import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import {
  buildResponse,
  errorBody,
  type GatewayResponse,
  JSON_HEADERS,
  type ReplyFormat,
} from "../encode-reply.ts";
import { EngineUnavailableError } from "../engine/redis-connection.ts";
import type { Fault } from "../execution/fault.ts";
import { runWithFaults } from "../execution/inject-fault.ts";
import { parseStreamCommand, serveStream } from "./event-streams.ts";
import { HttpError } from "./http-error.ts";
import { parseRequestUrl, readBody, readCommands } from "./parse-request.ts";
import {
  type AuthorizedContext,
  authorize,
  CORS_HEADERS,
  destroySocket,
  type GatewayDeps,
  handlePreflight,
  httpFaultTransport,
  type RequestContext,
} from "./request-context-and-auth.ts";

const errorResponse = (error: unknown): GatewayResponse => {
  let [status, text] = [500, "ERR internal gateway error"];
  if (error instanceof HttpError) [status, text] = [error.status, error.message];
  if (error instanceof EngineUnavailableError) [status, text] = [503, `ERR ${error.message}`];
  return { status, body: errorBody(text), headers: JSON_HEADERS };
};

const sendResponse = (
  { outgoing }: RequestContext,
  { status, body, headers }: GatewayResponse,
  extraHeaders: GatewayResponse["headers"],
): void => {
  const contentLength = String(Buffer.byteLength(body));
  outgoing.writeHead(status, {
    ...CORS_HEADERS,
    ...extraHeaders,
    ...headers,
    "content-length": contentLength,
  });
  outgoing.end(body);
};

/**
 * Creates the HTTP handler. It uses Node's native request and response objects, because converting to the web
 * equivalents took a third of each request's time. All responses are JSON, except streams and RESP2.
 */
export const createApp = (deps: GatewayDeps): RequestListener => {
  const { closeSignal, faults, meter } = deps;
  const routeRequest = async (context: RequestContext): Promise<GatewayResponse | undefined> => {
    const authorizedContext = await authorize(deps, context);
    const command = parseStreamCommand(authorizedContext);
    return command ? serveStream(deps, authorizedContext, command) : serveCommands(deps, authorizedContext);
  };
  const serveClient = async (context: RequestContext): Promise<void> => {
    const response = await routeRequest(context).catch((error: unknown) => {
      // Rethrow to drop the connection if the response has started or the gateway is closing. An error response would
      // make the shutdown look like an engine failure.
      if (closeSignal.aborted || context.outgoing.headersSent) throw error;
      return errorResponse(error);
    });
    if (!response) return;
    // Yield to the event loop so that subscribers get a published message before the publisher gets this response. The
    // engine sends the message to subscribers just after it replies to PUBLISH, so it may not have arrived yet.
    for (let ticksLeft = 2; ticksLeft > 0 && faults.streams > 0; ticksLeft--) await nextTurn();
    meter.used.bytesOut += Buffer.byteLength(response.body);
    if (faults.replyMs > 0) await delay(faults.replyMs, undefined, { signal: closeSignal });
    // There are no replicas to lag behind, so any sync token works.
    sendResponse(context, response, { "upstash-sync-token": randomUUID() });
  };
  const serveAdmin = async (context: RequestContext): Promise<void> => {
    sendResponse(context, await handleAdmin(deps, context).catch(errorResponse), {});
  };

  return (incoming, outgoing) => {
    const context = { incoming, outgoing, target: parseRequestUrl(incoming.url ?? "/") };
    if (incoming.method === "OPTIONS") handlePreflight(context);
    else
      (context.target.segments[0] === "admin" ? serveAdmin : serveClient)(context).catch(() =>
        destroySocket(context),
      );
  };
};

const MAX_ADMIN_BODY_BYTES = 65_536;

/** A fault in JSON form, with `command` replacing the `when` function. */
interface FaultBody extends Omit<Fault, "when" | "times"> {
  times?: number | "Infinity";
  /** Selects requests containing this command (case-insensitive). */
  command?: string;
}

const readFault = ({ command, times, ...rest }: FaultBody): Fault => {
  const commandName = command?.toLowerCase();
  return {
    ...rest,
    ...(times !== undefined && { times: Number(times) }),
    ...(commandName !== undefined && {
      when: ({ commands }) => commands.some(([name]) => name?.toLowerCase() === commandName),
    }),
  };
};

/** Handles the meter and fault routes. They all return 404 unless an admin token is configured. */
const handleAdmin = async (
  { checkAdminToken, faults, meter }: GatewayDeps,
  context: RequestContext,
): Promise<GatewayResponse> => {
  if (!checkAdminToken)
    throw new HttpError("ERR /admin is disabled: start the gateway with an admin token", 404);
  if (!checkAdminToken(context.incoming.headers.authorization)) throw new HttpError("Unauthorized", 401);
  const path = context.target.segments.slice(1).join("/");
  if (path === "faults" && !faults.isEnabled)
    throw new HttpError(
      "ERR fault injection is disabled: start the gateway with --faults or faults: true",
      404,
    );

  const route = `${context.incoming.method} ${path}`;
  if (route === "DELETE meter") await meter.reset();
  else if (route === "DELETE faults") faults.clear();
  else if (route === "POST faults") {
    const body = await readBody(context.incoming, MAX_ADMIN_BODY_BYTES);
    try {
      faults.inject(readFault(JSON.parse(body.toString()) as FaultBody));
    } catch (error) {
      const errorMessage = error instanceof TypeError ? error.message : "the fault is not valid JSON";
      throw new HttpError(`ERR ${errorMessage}`);
    }
  } else if (route !== "GET meter" && route !== "GET faults")
    throw new HttpError("ERR no such admin path", 404);
  const { injected, lastScript } = faults;
  const result = path === "meter" ? await meter.read() : { injected, lastScript };
  return { status: 200, body: JSON.stringify(result), headers: JSON_HEADERS };
};

const readReplyFormat = ({ incoming: { headers } }: AuthorizedContext): ReplyFormat => {
  const format = String(headers["upstash-response-format"] ?? "json").toLowerCase();
  const isBase64 = String(headers["upstash-encoding"]).toLowerCase() === "base64";
  if (format !== "json" && format !== "resp2") {
    throw new HttpError("ERR Upstash-Response-Format must be json or resp2");
  }
  if (format === "resp2" && isBase64) {
    throw new HttpError("ERR Upstash-Encoding: base64 cannot be used with Upstash-Response-Format: resp2");
  }
  return { resp2: format === "resp2", encoding: isBase64 ? "base64" : "utf8" };
};

const serveCommands = async (
  deps: GatewayDeps,
  context: AuthorizedContext,
): Promise<GatewayResponse | undefined> => {
  const { executor, faults, meter, maxRequestBytes } = deps;
  const { access, incoming, target } = context;
  let body: Buffer | undefined;
  if (incoming.method !== "GET" && incoming.method !== "HEAD") {
    body = await readBody(incoming, maxRequestBytes);
    meter.used.bytesIn += body.length;
  }
  const { kind, commands } = readCommands(target, body);
  const format = readReplyFormat(context);
  meter.used.commands += commands.length;
  const path = `/${target.segments.join("/")}`;
  const describeRequest = () => ({ path, commands: commands.map(({ args }) => args.map(String)) });
  return runWithFaults(
    faults.take(describeRequest, false),
    httpFaultTransport(context, deps),
    () => {
      const findScriptFault = faults.inScripts(path);
      return kind === "transaction"
        ? executor.transaction(commands, access, findScriptFault)
        : executor.run(commands, access, findScriptFault);
    },
    (repliesOrError) => buildResponse(kind, repliesOrError, format),
  );
};
