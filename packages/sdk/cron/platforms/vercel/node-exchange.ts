// Node's request and response, described here since this code also runs where `node:http` does not exist.

/** The part of an `IncomingMessage` that identifies a delivery. */
export interface NodeRequest {
  readonly url?: string | undefined;
  /** Express removes the path of a router from `url`, and keeps the whole one here. */
  readonly originalUrl?: string | undefined;
  readonly headers: { readonly [name: string]: string | readonly string[] | undefined };
}

/** The part of a `ServerResponse` that an answer needs. */
export interface NodeResponse {
  statusCode: number;
  readonly headersSent: boolean;
  readonly writableEnded?: boolean;
  readonly destroyed?: boolean;
  setHeader(name: string, value: string | string[]): unknown;
  end(body: Uint8Array): unknown;
  once?(event: "close", listener: () => void): unknown;
}

export function toWebRequest({ url = "/", originalUrl = url, headers }: NodeRequest) {
  const copy = new Headers();
  // `Headers` refuses the pseudo-headers of HTTP/2.
  for (const [name, value] of Object.entries(headers))
    if (value !== undefined && !name.startsWith(":")) copy.set(name, String(value));
  return { url: new URL(originalUrl, "http://localhost").href, headers: copy };
}

/** Resolves when the handler has ended the response. Rejects if the caller leaves first: the work may not be done. */
export async function nodeEnded(res: NodeResponse): Promise<void> {
  // The stand-ins of tests often lack these members. Their handler is done when it returns.
  if (res.writableEnded !== false || !res.once) return;
  if (!res.destroyed) await new Promise<void>((resolve) => res.once?.("close", resolve));
  if (!res.writableEnded) throw new Error("the connection was closed before the handler had answered.");
}

/** These describe a body as it was received, and `fetch` has decoded it since. */
const BODY_HEADERS = ["content-encoding", "content-length", "transfer-encoding"];

export async function writeAnswer(response: Response, res: NodeResponse): Promise<undefined> {
  const body = new Uint8Array(await response.arrayBuffer());
  const wasFetched = response.url !== "";
  res.statusCode = response.status;
  response.headers.forEach((value, name) => {
    if (wasFetched && BODY_HEADERS.includes(name)) return;
    res.setHeader(name, name === "set-cookie" ? response.headers.getSetCookie() : value);
  });
  res.end(body);
  return undefined;
}
