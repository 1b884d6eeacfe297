import type { IncomingMessage } from "node:http";
import { isLosslessNumber, parse } from "lossless-json";
import type { RequestKind } from "../encode-reply.ts";
import { type Command, createCommand } from "../engine/command-table.ts";
import type { CommandArgument } from "../engine/redis-connection.ts";
import { HttpError } from "./http-error.ts";

/** Returns an argument as the client wrote it. Parsing 12345678901234567890 or 1.10 as a number would change it. */
const toArgument = (jsonValue: unknown): string => {
  switch (typeof jsonValue) {
    case "string":
      return jsonValue;
    case "boolean":
      return String(jsonValue);
    default:
      if (isLosslessNumber(jsonValue)) return jsonValue.toString();
      // Clients send null as the string "null", and undefined as a JSON null. Treat both as "null".
      if (jsonValue === null) return "null";
      throw new HttpError("ERR failed to parse command: arguments must be strings, numbers, or booleans");
  }
};

/** Parses JSON, preserving number formatting. Uses the slower parser only if there are numbers. */
const readJson = (text: string): unknown => {
  try {
    const jsonValue: unknown = JSON.parse(text);
    return containsNumber(jsonValue) ? parse(text) : jsonValue;
  } catch {
    throw new HttpError("ERR failed to parse request body: it is not valid JSON");
  }
};

const containsNumber = (jsonValue: unknown): boolean =>
  typeof jsonValue === "number" || (Array.isArray(jsonValue) && jsonValue.some(containsNumber));

const readCommand = (jsonValue: unknown): Command => {
  if (!Array.isArray(jsonValue)) {
    throw new HttpError("ERR failed to parse command: a command must be a JSON array of strings");
  }
  if (jsonValue.length === 0) throw new HttpError("ERR empty command");
  return createCommand(jsonValue.map(toArgument));
};

const commandsFromBody = (body: CommandArgument): Command[] => {
  const parsedBody = readJson(body.toString());
  if (!Array.isArray(parsedBody)) {
    throw new HttpError("ERR failed to parse request body: expected an array of commands");
  }
  return parsedBody.map(readCommand);
};

/** Maximum bytes of an oversized body to read before dropping the connection. */
const MAX_DISCARDED_BYTES = 64 * 1_048_576;

/**
 * Reads a request body. An oversized body is still read to the end and discarded, because clients only read the
 * response after sending everything. If we stopped reading, they would report a broken connection and retry.
 *
 * @throws HttpError 400 with the limit in its message.
 */
export const readBody = (incoming: IncomingMessage, maxBytes: number): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    let chunks: Buffer[] = [];
    let bodyBytes = 0;
    incoming.on("data", (chunk: Buffer) => {
      bodyBytes += chunk.length;
      if (bodyBytes <= maxBytes) chunks.push(chunk);
      else chunks = [];
      if (bodyBytes > MAX_DISCARDED_BYTES) incoming.destroy();
    });
    incoming.once("end", () => {
      if (bodyBytes <= maxBytes) resolve(chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks));
      else {
        const sizeDetails = `Limit: ${maxBytes} bytes, Actual: ${bodyBytes} bytes`;
        reject(new HttpError(`ERR max request size exceeded. ${sizeDetails}`));
      }
    });
    // Stop waiting if the client disconnects mid-body. The error is never sent, because the client is gone.
    incoming.once("close", () => {
      if (!incoming.readableEnded) reject(new HttpError("ERR the request body was truncated"));
    });
  });

/** A name and its value, or a single word (`?NX`). */
type QueryPair = readonly [name: string, value?: string];

/**
 * The request's path and query. They're parsed without `URL`, which would remove empty and dot segments from the path.
 * Here, those segments are command arguments.
 */
export interface ParsedRequestUrl {
  /** Percent-encoded segments after the first "/"; `/` has none. */
  segments: readonly string[];
  /** The query's pairs in order, without `_token`. */
  query: readonly QueryPair[];
  token: string | undefined;
}

const TOKEN_PARAM = "_token";

const readQueryPair = (queryPart: string): QueryPair => {
  const [[name, value] = ["", ""]] = new URLSearchParams(queryPart);
  return queryPart.includes("=") ? [name, value] : [name];
};

export const parseRequestUrl = (rawUrl: string): ParsedRequestUrl => {
  const [path = "", ...queryParts] = rawUrl.split("?");
  const query = queryParts.join("?").split("&").filter(Boolean).map(readQueryPair);
  return {
    segments: path === "/" || path === "" ? [] : path.slice(1).split("/"),
    query: query.filter(([name]) => name !== TOKEN_PARAM),
    token: query.find(([name]) => name === TOKEN_PARAM)?.[1],
  };
};

/** Returns a string for valid UTF-8, or else raw bytes. @throws HttpError for invalid percent-encoding. */
export const decodeSegment = (segment: string): CommandArgument => {
  try {
    return decodeURIComponent(segment);
  } catch {
    if (/%(?![\da-f]{2})/i.test(segment)) throw new HttpError("ERR failed to decode the request path");
    const bytes = segment.replace(/%(..)/g, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    );
    return Buffer.from(bytes, "latin1");
  }
};

/** Parses a command like `/SET/key?EX=10`: path segments, then the raw body, then query parameters. */
const commandFromUrl = (requestUrl: ParsedRequestUrl, body: CommandArgument = ""): Command => {
  const args: CommandArgument[] = requestUrl.segments.map(decodeSegment);
  if (body.length > 0) args.push(body);
  for (const pair of requestUrl.query) args.push(...(pair as readonly string[]));
  return createCommand(args);
};

/** Returns a request's commands. GET bodies are ignored. @throws HttpError if there are no commands. */
export const readCommands = (
  requestUrl: ParsedRequestUrl,
  body: CommandArgument | undefined,
): { kind: RequestKind; commands: Command[] } => {
  const [firstSegment, ...otherSegments] = requestUrl.segments;
  if (body === undefined) return { kind: "single", commands: [commandFromUrl(requestUrl)] };
  if (firstSegment === undefined)
    return { kind: "single", commands: [readCommand(readJson(body.toString()))] };
  if (otherSegments.length === 0 && firstSegment === "pipeline")
    return { kind: firstSegment, commands: commandsFromBody(body) };
  if (otherSegments.length === 0 && firstSegment === "multi-exec")
    return { kind: "transaction", commands: commandsFromBody(body) };
  return { kind: "single", commands: [commandFromUrl(requestUrl, body)] };
};
