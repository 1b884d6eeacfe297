/** The parts of a request, which can be inspected and sent any number of times. */
export interface ReadRequest {
  readonly url: string;
  readonly method: string;
  readonly body: string;
  readonly commands: readonly (readonly string[])[];
  /** Options to send the request again, without the caller's signal. */
  readonly resend: RequestInit;
  readonly signal: AbortSignal | null;
}

/** Reads the arguments of `fetch`. Returns synchronously if the body is a string, as REST clients send it. */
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
  // `Request` merges both arguments. The signal is left out because the body of an aborted request cannot be read.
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
 * Returns the commands in a request of the Upstash REST protocol: a JSON array as the body, an array of such arrays for
 * `/pipeline` and `/multi-exec`, or one command in the path with the body as its last argument.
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
