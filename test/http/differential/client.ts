import { once } from "node:events";
import { type IncomingMessage, type RequestListener, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect } from "vitest";
import { type Serving, serve } from "../../support/serve.ts";
import type { Plan } from "./plan.ts";
import { Scene } from "./shared-state.ts";

export const SECRET = "0123456789abcdef";

/** The response a client received. The status is 0 if it was incomplete. */
export interface Seen {
  readonly status: number;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly body: string;
}

export const BROKEN: Seen = { status: 0, headers: {}, body: "" };

export const FRAMING = ["content-length", "transfer-encoding"];
const STREAMS = ["written", "piped", "file"];

/** Time limit for anything that hangs. */
export const PATIENCE = { timeout: 5000, interval: 5 };

export function serveScenes(app: RequestListener): Promise<Serving> {
  return serve((incoming, response) => {
    incoming.socket.once("close", Scene.of(incoming.headers["x-scene"]).closed.open);
    app(incoming, response);
  });
}

/** Avoids `fetch`, which hides some headers and rejects some statuses. */
export async function send(
  url: string,
  { id }: { readonly id: string },
  more: object = {},
  leave?: Promise<void>,
): Promise<Seen> {
  const headers = {
    authorization: `Bearer ${SECRET}`,
    "accept-encoding": "gzip",
    "content-type": "application/json",
    "idempotency-key": id,
    "x-scene": id,
    ...more,
  };
  const signal = AbortSignal.timeout(PATIENCE.timeout);
  const outgoing = request(url, { method: "POST", headers, agent: false, signal }).end("{}");
  void leave?.then(() => outgoing.destroy());
  try {
    const [response] = (await once(
      outgoing.on("error", () => {}),
      "response",
    )) as [IncomingMessage];
    const bytes = await buffer(response);
    const { date: _, ...others } = response.headers;
    const isPacked = others["content-encoding"] === "gzip" && bytes.length > 0;
    return {
      status: response.statusCode ?? 0,
      headers: others,
      body: String(isPacked ? gunzipSync(bytes) : bytes),
    };
  } catch (error) {
    if (signal.aborted) throw new Error("the request hangs.", { cause: error });
    return BROKEN;
  }
}

/** A body that fails midway yields either a 500 or a closed connection, depending on how much was sent. */
export function expectSame({ reply }: Plan, seen: Seen, expected: Seen): void {
  if (reply === "broken off") expect([BROKEN.status, 500, expected.status]).toContain(seen.status);
  else if (!STREAMS.includes(reply) || "content-length" in expected.headers) expect(seen).toEqual(expected);
  // A server may compute Content-Length for a stream that's ready immediately.
  else expect(without(FRAMING, seen)).toEqual(without(FRAMING, expected));
}

export function without(names: readonly string[], { headers, ...seen }: Seen): Seen {
  return {
    ...seen,
    headers: Object.fromEntries(Object.entries(headers).filter(([name]) => !names.includes(name))),
  };
}

/** Sends a scenario's first request. Returns `undefined` if the client disconnected as planned. */
export async function sendFirst(url: string, scene: Scene, more?: object): Promise<Seen | undefined> {
  let hasLeft = false;
  const leave = scene.timeToLeave.opened.then(() => {
    hasLeft = true;
  });
  const seen = await send(url, scene, more, leave);
  if (hasLeft) await scene.closed.opened;
  return hasLeft ? undefined : seen;
}
