import { randomUUID } from "node:crypto";
import type { RequestListener } from "node:http";
import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import { EngineUnavailableError } from "../engine/connection.ts";
import type { Fault } from "../execution/faults.ts";
import { disturb } from "../execution/inject-fault.ts";
import { type Answer, answerOf, errorBody, JSON_TYPE, type ReplyForm } from "../reply.ts";
import { readBody, readCommands, readTarget } from "./body.ts";
import {
  type AdmittedCall,
  admit,
  type Call,
  destroy,
  httpWire,
  type Parts,
  preflight,
  READABLE,
} from "./context.ts";
import { RequestProblem } from "./request-problem.ts";
import { serveStream, streamCommand } from "./streams.ts";

const failure = (error: unknown): Answer => {
  let [status, text] = [500, "ERR internal gateway error"];
  if (error instanceof RequestProblem) [status, text] = [error.status, error.message];
  if (error instanceof EngineUnavailableError) [status, text] = [503, `ERR ${error.message}`];
  return { status, body: errorBody(text), headers: JSON_TYPE };
};

const send = ({ outgoing }: Call, { status, body, headers }: Answer, more: Answer["headers"]): void => {
  const length = String(Buffer.byteLength(body));
  outgoing.writeHead(status, { ...READABLE, ...more, ...headers, "content-length": length });
  outgoing.end(body);
};

/**
 * Creates the HTTP handler. It uses Node's native request and response objects, because converting to the web
 * equivalents took a third of each request's time. All responses are JSON, except streams and RESP2.
 */
export const createApp = (parts: Parts): RequestListener => {
  const { closing, faults, meter } = parts;
  const routed = async (call: Call): Promise<Answer | undefined> => {
    const admitted = await admit(parts, call);
    const command = streamCommand(admitted);
    return command ? serveStream(parts, admitted, command) : serveCommands(parts, admitted);
  };
  const serveClient = async (call: Call): Promise<void> => {
    const answer = await routed(call).catch((error: unknown) => {
      // Rethrow to drop the connection if the response has started or the gateway is closing. An error response would
      // make the shutdown look like an engine failure.
      if (closing.aborted || call.outgoing.headersSent) throw error;
      return failure(error);
    });
    if (!answer) return;
    // Yield to the event loop so that subscribers get a published message before the publisher gets this response. The
    // engine sends the message to subscribers just after it replies to PUBLISH, so it may not have arrived yet.
    for (let turns = 2; turns > 0 && faults.streams > 0; turns--) await nextTurn();
    meter.used.bytesOut += Buffer.byteLength(answer.body);
    if (faults.replyMs > 0) await delay(faults.replyMs, undefined, { signal: closing });
    // There are no replicas to lag behind, so any sync token works.
    send(call, answer, { "upstash-sync-token": randomUUID() });
  };
  const serveAdmin = async (call: Call): Promise<void> => {
    send(call, await answerAdmin(parts, call).catch(failure), {});
  };

  return (incoming, outgoing) => {
    const call = { incoming, outgoing, target: readTarget(incoming.url ?? "/") };
    if (incoming.method === "OPTIONS") preflight(call);
    else (call.target.segments[0] === "admin" ? serveAdmin : serveClient)(call).catch(() => destroy(call));
  };
};

const LARGEST_BODY = 65_536;

/** A fault in JSON form, with `command` replacing the `when` function. */
interface FaultBody extends Omit<Fault, "when" | "times"> {
  times?: number | "Infinity";
  /** Selects requests containing this command (case-insensitive). */
  command?: string;
}

const readFault = ({ command, times, ...rest }: FaultBody): Fault => {
  const wanted = command?.toLowerCase();
  return {
    ...rest,
    ...(times !== undefined && { times: Number(times) }),
    ...(wanted !== undefined && {
      when: ({ commands }) => commands.some(([name]) => name?.toLowerCase() === wanted),
    }),
  };
};

/** Handles the meter and fault routes. They all return 404 unless an admin token is configured. */
const answerAdmin = async ({ checkAdminToken, faults, meter }: Parts, call: Call): Promise<Answer> => {
  if (!checkAdminToken)
    throw new RequestProblem("ERR /admin is disabled: start the gateway with an admin token", 404);
  if (!checkAdminToken(call.incoming.headers.authorization)) throw new RequestProblem("Unauthorized", 401);
  const path = call.target.segments.slice(1).join("/");
  if (path === "faults" && !faults.allowed)
    throw new RequestProblem(
      "ERR fault injection is disabled: start the gateway with --faults or faults: true",
      404,
    );

  const route = `${call.incoming.method} ${path}`;
  if (route === "DELETE meter") await meter.reset();
  else if (route === "DELETE faults") faults.clear();
  else if (route === "POST faults") {
    const body = await readBody(call.incoming, LARGEST_BODY);
    try {
      faults.inject(readFault(JSON.parse(body.toString()) as FaultBody));
    } catch (error) {
      const problem = error instanceof TypeError ? error.message : "the fault is not valid JSON";
      throw new RequestProblem(`ERR ${problem}`);
    }
  } else if (route !== "GET meter" && route !== "GET faults")
    throw new RequestProblem("ERR no such admin path", 404);
  const { injected, lastScript } = faults;
  const result = path === "meter" ? await meter.read() : { injected, lastScript };
  return { status: 200, body: JSON.stringify(result), headers: JSON_TYPE };
};

const replyForm = ({ incoming: { headers } }: AdmittedCall): ReplyForm => {
  const format = String(headers["upstash-response-format"] ?? "json").toLowerCase();
  const base64 = String(headers["upstash-encoding"]).toLowerCase() === "base64";
  if (format !== "json" && format !== "resp2") {
    throw new RequestProblem("ERR Upstash-Response-Format must be json or resp2");
  }
  if (format === "resp2" && base64) {
    throw new RequestProblem(
      "ERR Upstash-Encoding: base64 cannot be used with Upstash-Response-Format: resp2",
    );
  }
  return { resp2: format === "resp2", encoding: base64 ? "base64" : "utf8" };
};

const serveCommands = async (parts: Parts, call: AdmittedCall): Promise<Answer | undefined> => {
  const { executor, faults, meter, maxRequestBytes } = parts;
  const { access, incoming, target } = call;
  let body: Buffer | undefined;
  if (incoming.method !== "GET" && incoming.method !== "HEAD") {
    body = await readBody(incoming, maxRequestBytes);
    meter.used.bytesIn += body.length;
  }
  const { kind, commands } = readCommands(target, body);
  const form = replyForm(call);
  meter.used.commands += commands.length;
  const path = `/${target.segments.join("/")}`;
  const seen = () => ({ path, commands: commands.map(({ args }) => args.map(String)) });
  return disturb(
    faults.take(seen, false),
    httpWire(call, parts),
    () => {
      const inScripts = faults.inScripts(path);
      return kind === "transaction"
        ? executor.transaction(commands, access, inScripts)
        : executor.run(commands, access, inScripts);
    },
    (outcome) => answerOf(kind, outcome, form),
  );
};
