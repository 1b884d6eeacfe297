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
  destroy?(error?: Error): unknown;
  once?(event: "close" | "pipe", listener: () => void): unknown;
}

export function toWebRequest({ url = "/", originalUrl = url, headers }: NodeRequest) {
  const copy = new Headers();
  // `Headers` refuses the pseudo-headers of HTTP/2.
  for (const [name, value] of Object.entries(headers))
    if (value !== undefined && !name.startsWith(":")) copy.set(name, String(value));
  return { url: new URL(originalUrl, "http://localhost").href, headers: copy };
}

/**
 * Resolves when the handler has ended the response, and rejects if it has destroyed it. A caller that leaves changes
 * nothing, since the work goes on. Must be called before the handler.
 */
export function nodeEnded(res: NodeResponse): Promise<void> {
  const { end, destroy } = res;
  // The stand-ins of tests often lack these members. Their handler is done when it returns.
  if (res.writableEnded !== false || !res.once || !destroy) return Promise.resolve();
  const piped = new Promise<void>((resolve) => res.once?.("pipe", resolve));
  return new Promise((resolve, reject) => {
    // No event reports these calls once the connection is closed.
    res.end = (...args) => {
      const result = end.apply(res, args);
      resolve();
      return result;
    };
    res.destroy = (error) => {
      reject(error ?? new Error("the handler has destroyed its response."));
      return destroy.call(res, error);
    };
    // A stream or a file that is piped into a closed connection never ends the response.
    void Promise.all([piped, nodeClosed(res)]).then(() => resolve());
  });
}

/** Resolves when the connection has closed. */
export function nodeClosed(res: NodeResponse): Promise<void> {
  return new Promise((resolve) => (res.destroyed ? resolve() : res.once?.("close", resolve)));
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
