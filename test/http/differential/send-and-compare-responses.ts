import { once } from "node:events";
import { type IncomingMessage, type RequestListener, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect } from "vitest";
import { type RunningServer, serve } from "../../support/http-server.ts";
import type { Plan } from "./random-handler-behaviors.ts";
import { ScenarioState } from "./state-shared-with-handler.ts";

export const SECRET = "0123456789abcdef";

/** The response a client received. The status is 0 if it was incomplete. */
export interface ReceivedResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly body: string;
}

export const INCOMPLETE_RESPONSE: ReceivedResponse = { status: 0, headers: {}, body: "" };

export const FRAMING_HEADERS = ["content-length", "transfer-encoding"];
export const STREAMED_REPLIES = ["written", "piped", "file"];

/** Time limit for anything that hangs. */
export const WAIT_OPTIONS = { timeout: 5000, interval: 5 };

export function serveScenarios(app: RequestListener): Promise<RunningServer> {
  return serve((incoming, response) => {
    incoming.socket.once("close", ScenarioState.of(incoming.headers["x-scene"]).closed.open);
    app(incoming, response);
  });
}

/** Avoids `fetch`, which hides some headers and rejects some statuses. */
export async function send(
  url: string,
  { id }: { readonly id: string },
  extraHeaders: object = {},
  disconnect?: Promise<void>,
): Promise<ReceivedResponse> {
  const headers = {
    authorization: `Bearer ${SECRET}`,
    "accept-encoding": "gzip",
    "content-type": "application/json",
    "idempotency-key": id,
    "x-scene": id,
    ...extraHeaders,
  };
  const signal = AbortSignal.timeout(WAIT_OPTIONS.timeout);
  const outgoing = request(url, { method: "POST", headers, agent: false, signal }).end("{}");
  void disconnect?.then(() => outgoing.destroy());
  try {
    const [response] = (await once(
      outgoing.on("error", () => {}),
      "response",
    )) as [IncomingMessage];
    const bytes = await buffer(response);
    const { date: _, ...otherHeaders } = response.headers;
    const isGzipped = otherHeaders["content-encoding"] === "gzip" && bytes.length > 0;
    return {
      status: response.statusCode ?? 0,
      headers: otherHeaders,
      body: String(isGzipped ? gunzipSync(bytes) : bytes),
    };
  } catch (error) {
    if (signal.aborted) throw new Error("the request hangs.", { cause: error });
    return INCOMPLETE_RESPONSE;
  }
}

/** A body that fails midway yields either a 500 or a closed connection, depending on how much was sent. */
export function expectSameResponse(
  { reply }: Plan,
  actual: ReceivedResponse,
  expected: ReceivedResponse,
): void {
  if (reply === "broken off")
    expect([INCOMPLETE_RESPONSE.status, 500, expected.status]).toContain(actual.status);
  else if (!STREAMED_REPLIES.includes(reply) || "content-length" in expected.headers)
    expect(actual).toEqual(expected);
  // A server may compute Content-Length for a stream that's ready immediately.
  else expect(withoutHeaders(FRAMING_HEADERS, actual)).toEqual(withoutHeaders(FRAMING_HEADERS, expected));
}

export function withoutHeaders(
  names: readonly string[],
  { headers, ...rest }: ReceivedResponse,
): ReceivedResponse {
  return {
    ...rest,
    headers: Object.fromEntries(Object.entries(headers).filter(([name]) => !names.includes(name))),
  };
}

/** Sends a scenario's first request. Returns `undefined` if the client disconnected as planned. */
export async function sendFirst(
  url: string,
  scenario: ScenarioState,
  extraHeaders?: object,
): Promise<ReceivedResponse | undefined> {
  let hasDisconnected = false;
  const disconnect = scenario.disconnectGate.opened.then(() => {
    hasDisconnected = true;
  });
  const response = await send(url, scenario, extraHeaders, disconnect);
  if (hasDisconnected) await scenario.closed.opened;
  return hasDisconnected ? undefined : response;
}
