/** A buffered request that can be inspected and resent. */
export interface BufferedRequest {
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
): BufferedRequest | Promise<BufferedRequest> {
  const body = init.body ?? "";
  if (input instanceof Request || typeof body !== "string") return readRequestAsync(input, init);
  return toBufferedRequest(String(input), init, init.method ?? "GET", body, init.signal ?? null);
}

async function readRequestAsync(input: RequestInfo | URL, init: RequestInit): Promise<BufferedRequest> {
  const original = input instanceof Request ? input : undefined;
  const { signal = original?.signal ?? null, ...rest } = init;
  // `Request` merges both arguments. Omit the signal, because an aborted request's body can't be read.
  const request = new Request(original?.clone() ?? input, { ...rest, signal: null });
  const { method, headers, redirect } = request;
  return toBufferedRequest(request.url, { ...rest, headers, redirect }, method, await request.text(), signal);
}

function toBufferedRequest(
  url: string,
  init: RequestInit,
  method: string,
  body: string,
  signal: AbortSignal | null,
): BufferedRequest {
  const upperMethod = method.toUpperCase();
  const { signal: _, ...rest } = init;
  const resend: RequestInit = { ...rest, method: upperMethod, ...(body !== "" && { body }) };
  return { url, method: upperMethod, body, commands: parseCommands(url, upperMethod, body), resend, signal };
}

const BATCH_PATHS: ReadonlySet<string | undefined> = new Set(["pipeline", "multi-exec"]);
/** The body of these requests, `[]`, is not an argument. */
const STREAM_PATHS: ReadonlySet<string | undefined> = new Set(["subscribe", "psubscribe", "monitor"]);

/**
 * Parses the commands in an Upstash REST request: a JSON array in the body, an array of arrays for `/pipeline` and
 * `/multi-exec`, or one command in the path with the body as its last argument.
 */
export function parseCommands(url: string, method: string, body: string): string[][] {
  const path = splitPath(url);
  if (path.length === 0) return readRows([parseJson(body)]);
  if (path.length === 1 && BATCH_PATHS.has(path[0])) return readRows(parseJson(body));
  const hasArgument = method !== "GET" && body !== "" && !STREAM_PATHS.has(path[0]);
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

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
