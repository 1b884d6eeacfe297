/** A buffered request that can be inspected and resent. */
export interface ReadRequest {
  readonly url: string;
  readonly method: string;
  readonly body: string;
  readonly commands: readonly (readonly string[])[];
  /** Options for resending the request, without the caller's signal. */
  readonly resend: RequestInit;
  readonly signal: AbortSignal | null;
}

/** Returns synchronously if the body is a string, as REST clients send it. */
export function readRequest(
  input: RequestInfo | URL,
  init: RequestInit = {},
): ReadRequest | Promise<ReadRequest> {
  const body = init.body ?? "";
  if (input instanceof Request || typeof body !== "string") return readOther(input, init);
  return readParts(String(input), init, init.method ?? "GET", body, init.signal ?? null);
}

async function readOther(input: RequestInfo | URL, init: RequestInit): Promise<ReadRequest> {
  const original = input instanceof Request ? input : undefined;
  const { signal = original?.signal ?? null, ...rest } = init;
  // `Request` merges both arguments. Omit the signal, because an aborted request's body can't be read.
  const request = new Request(original?.clone() ?? input, { ...rest, signal: null });
  const { method, headers, redirect } = request;
  return readParts(request.url, { ...rest, headers, redirect }, method, await request.text(), signal);
}

function readParts(
  url: string,
  init: RequestInit,
  method: string,
  body: string,
  signal: AbortSignal | null,
): ReadRequest {
  const verb = method.toUpperCase();
  const { signal: _, ...rest } = init;
  const resend: RequestInit = { ...rest, method: verb, ...(body !== "" && { body }) };
  return { url, method: verb, body, commands: parseCommands(url, verb, body), resend, signal };
}

const BATCHES: ReadonlySet<string | undefined> = new Set(["pipeline", "multi-exec"]);
/** The body of these requests, `[]`, is not an argument. */
const STREAMS: ReadonlySet<string | undefined> = new Set(["subscribe", "psubscribe", "monitor"]);

/**
 * Parses the commands in an Upstash REST request: a JSON array in the body, an array of arrays for `/pipeline` and
 * `/multi-exec`, or one command in the path with the body as its last argument.
 */
export function parseCommands(url: string, method: string, body: string): string[][] {
  const path = splitPath(url);
  if (path.length === 0) return readRows([json(body)]);
  if (path.length === 1 && BATCHES.has(path[0])) return readRows(json(body));
  const hasArgument = method !== "GET" && body !== "" && !STREAMS.has(path[0]);
  return [hasArgument ? [...path, body] : path];
}

function readRows(rows: unknown): string[][] {
  return Array.isArray(rows) ? rows.filter(Array.isArray).map((row) => row.map(String)) : [];
}

function splitPath(url: string): string[] {
  try {
    return new URL(url).pathname.split("/").filter(Boolean).map(decodeURIComponent);
  } catch {
    return [];
  }
}

function json(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
