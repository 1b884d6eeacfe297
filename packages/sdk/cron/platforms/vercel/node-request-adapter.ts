// Node's request and response types are declared here because this code also runs without `node:http`.

/** The part of an `IncomingMessage` that identifies a delivery. */
export interface NodeRequest {
  readonly url?: string | undefined;
  readonly method?: string | undefined;
  /** Express strips the router's path from `url` and keeps the full URL here. */
  readonly originalUrl?: string | undefined;
  readonly headers: { readonly [name: string]: string | readonly string[] | undefined };
}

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

export function toWebRequest({ url = "/", originalUrl = url, method, headers }: NodeRequest) {
  const webHeaders = new Headers();
  // `Headers` rejects HTTP/2 pseudo-headers.
  for (const [name, value] of Object.entries(headers))
    if (value !== undefined && !name.startsWith(":")) webHeaders.set(name, String(value));
  return { url: new URL(originalUrl, "http://localhost").href, method, headers: webHeaders };
}

/**
 * Resolves when the handler ends the response, and rejects if the handler destroys the response. Client disconnects are
 * ignored because the handler keeps running. Call this before calling the handler.
 */
export function waitForNodeEnd(res: NodeResponse): Promise<void> {
  const { end, destroy } = res;
  // Test mocks often lack these members. In that case, the handler is done when it returns.
  if (res.writableEnded !== false || !res.once || !destroy) return Promise.resolve();
  const pipeStarted = new Promise<void>((resolve) => res.once?.("pipe", resolve));
  return new Promise((resolve, reject) => {
    // Wrap `end` and `destroy`, because they emit no events once the connection is closed.
    res.end = (...args) => {
      const result = end.apply(res, args);
      resolve();
      return result;
    };
    res.destroy = (error) => {
      reject(error ?? new Error("the handler destroyed its response."));
      return destroy.call(res, error);
    };
    // Stop waiting if a stream or file is piped into a closed connection, because that stream will never end the
    // response.
    void Promise.all([pipeStarted, waitForNodeClose(res)]).then(() => resolve());
  });
}

export function waitForNodeClose(res: NodeResponse): Promise<void> {
  return new Promise((resolve) => (res.destroyed ? resolve() : res.once?.("close", resolve)));
}

/** These headers describe the body before `fetch` decoded it. */
const BODY_HEADERS = ["content-encoding", "content-length", "transfer-encoding"];

export async function writeResponse(response: Response, res: NodeResponse): Promise<undefined> {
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
