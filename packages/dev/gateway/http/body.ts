import type { IncomingMessage } from "node:http";
import { isLosslessNumber, parse } from "lossless-json";
import { type Command, command } from "../engine/commands.ts";
import type { Argument } from "../engine/connection.ts";
import type { RequestKind } from "../reply.ts";
import { RequestProblem } from "./request-problem.ts";

/** Returns an argument with the client's spelling. 12345678901234567890 and 1.10 would change as numbers. */
const argument = (value: unknown): string => {
  switch (typeof value) {
    case "string":
      return value;
    case "boolean":
      return String(value);
    default:
      if (isLosslessNumber(value)) return value.toString();
      // Clients send null as the string "null", and undefined as a JSON null.
      if (value === null) return "null";
      throw new RequestProblem("ERR failed to parse command: arguments are strings, numbers or booleans");
  }
};

/** Parses JSON and keeps the spelling of numbers. The slower parser is used only if there are numbers. */
const readJson = (text: string): unknown => {
  try {
    const value: unknown = JSON.parse(text);
    return holdsNumber(value) ? parse(text) : value;
  } catch {
    throw new RequestProblem("ERR failed to parse request body: it is not valid JSON");
  }
};

const holdsNumber = (value: unknown): boolean =>
  typeof value === "number" || (Array.isArray(value) && value.some(holdsNumber));

const readCommand = (value: unknown): Command => {
  if (!Array.isArray(value)) {
    throw new RequestProblem("ERR failed to parse command: a command is a JSON array of strings");
  }
  if (value.length === 0) throw new RequestProblem("ERR empty command");
  return command(value.map(argument));
};

const commandsFromBody = (body: Argument): Command[] => {
  const rows = readJson(body.toString());
  if (!Array.isArray(rows)) {
    throw new RequestProblem("ERR failed to parse request body: expected an array of commands");
  }
  return rows.map(readCommand);
};

/** How much of a body that is too large is read before the connection is cut. */
const LARGEST_DISCARDED_BYTES = 64 * 1_048_576;

/**
 * Reads a request's body. A body over the limit is read to its end and discarded. Clients read a response only after
 * sending everything; otherwise they would report a broken connection and retry.
 *
 * @throws RequestProblem 400 with the limit in its text.
 */
export const readBody = (incoming: IncomingMessage, maxBytes: number): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    let chunks: Buffer[] = [];
    let size = 0;
    incoming.on("data", (chunk: Buffer) => {
      size += chunk.length;
      if (size <= maxBytes) chunks.push(chunk);
      else chunks = [];
      if (size > LARGEST_DISCARDED_BYTES) incoming.destroy();
    });
    incoming.once("end", () => {
      if (size <= maxBytes) resolve(chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks));
      else {
        const sizes = `Limit: ${maxBytes} bytes, Actual: ${size} bytes`;
        reject(new RequestProblem(`ERR max request size exceeded. ${sizes}`));
      }
    });
    // A client that disconnects gets no response, so this error is never sent.
    incoming.once("close", () => {
      if (!incoming.readableEnded) reject(new RequestProblem("ERR the request body was cut off"));
    });
  });

/** A name and its value, or a single word (`?NX`). */
type QueryPair = readonly [name: string, value?: string];

/** The request target, unchanged. `URL` would remove empty segments and dots, which are data here. */
export interface Target {
  /** Percent-encoded segments after the first "/"; `/` has none. */
  segments: readonly string[];
  /** The query's pairs in order, without `_token`. */
  query: readonly QueryPair[];
  token: string | undefined;
}

const TOKEN = "_token";

const readPair = (piece: string): QueryPair => {
  const [[name, value] = ["", ""]] = new URLSearchParams(piece);
  return piece.includes("=") ? [name, value] : [name];
};

export const readTarget = (raw: string): Target => {
  const [path = "", ...rest] = raw.split("?");
  const query = rest.join("?").split("&").filter(Boolean).map(readPair);
  return {
    segments: path === "/" || path === "" ? [] : path.slice(1).split("/"),
    query: query.filter(([name]) => name !== TOKEN),
    token: query.find(([name]) => name === TOKEN)?.[1],
  };
};

/** Returns text if the bytes are valid UTF-8, otherwise the bytes. @throws RequestProblem for a wrong encoding. */
export const decodeSegment = (segment: string): Argument => {
  try {
    return decodeURIComponent(segment);
  } catch {
    if (/%(?![\da-f]{2})/i.test(segment)) throw new RequestProblem("ERR failed to decode the request path");
    const bytes = segment.replace(/%(..)/g, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    );
    return Buffer.from(bytes, "latin1");
  }
};

/** Reads a command like `/SET/key?EX=10`: the segments, the raw body, then the words of the query. */
const commandFromTarget = (target: Target, body: Argument = ""): Command => {
  const args: Argument[] = target.segments.map(decodeSegment);
  if (body.length > 0) args.push(body);
  for (const pair of target.query) args.push(...(pair as readonly string[]));
  return command(args);
};

/** Returns the commands of a request. The body of a GET is ignored. @throws RequestProblem if it has none. */
export const readCommands = (
  target: Target,
  body: Argument | undefined,
): { kind: RequestKind; commands: Command[] } => {
  const [first, ...others] = target.segments;
  if (body === undefined) return { kind: "single", commands: [commandFromTarget(target)] };
  if (first === undefined) return { kind: "single", commands: [readCommand(readJson(body.toString()))] };
  if (others.length === 0 && first === "pipeline") return { kind: first, commands: commandsFromBody(body) };
  if (others.length === 0 && first === "multi-exec")
    return { kind: "transaction", commands: commandsFromBody(body) };
  return { kind: "single", commands: [commandFromTarget(target, body)] };
};
