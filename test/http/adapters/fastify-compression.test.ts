import { randomBytes } from "node:crypto";
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { connect, constants, createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { pipeline, Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { createGzip, gunzipSync } from "node:zlib";
import { fastify, type RouteHandlerMethod } from "fastify";
import { expect, it, onTestFinished } from "vitest";
import { idempotent } from "../../../packages/sdk/http/fastify/index.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { optionsWith, summarize } from "./express-and-fastify-helpers.ts";

// Like `@fastify/compress`, the hook here turns a whole body into a stream.

/** Larger than `maxAnswerBytes` until it's compressed, and still several chunks after that. */
const RECEIPT = randomBytes(50_000).toString("hex");

type Leave = (response: ServerResponse) => Promise<unknown>;

async function createApp(
  handler: RouteHandlerMethod,
  toChunks = (body: string): AsyncIterable<unknown> => Readable.from([body]),
) {
  const app = fastify().addHook("onSend", (_, reply, payload, done) => {
    reply.header("content-encoding", "gzip").removeHeader("content-length");
    const source = typeof payload === "string" ? Readable.from(toChunks(payload)) : (payload as Readable);
    done(
      null,
      pipeline(source, createGzip(), () => {}),
    );
  });
  await app.post("/", idempotent(handler, optionsWith({}))).ready();
  return app.routing;
}

async function retryAfterLeaving(start: (leave: Leave) => ReturnType<typeof createApp>): Promise<string> {
  const client = new AbortController();
  await using server = await serve(
    await start((response) => {
      client.abort();
      return once(response, "close");
    }),
  );
  const init = { method: "POST", headers: headersForAnn(), body: "{}" };
  await expect(fetch(server.url, { ...init, signal: client.signal }).then(summarize)).rejects.toThrow();
  return (await summarize(await fetch(server.url, init))).replace(RECEIPT, "receipt");
}

it("replays a compressed body if the client left before the handler returned it", async () => {
  const start = (leave: Leave) => createApp((_, reply) => leave(reply.raw).then(() => RECEIPT));
  expect(await retryAfterLeaving(start)).toBe("200 receipt replayed");
});

it.each([
  ["200 receipt replayed", "finishes", (body: string) => body],
  ["409 answer-not-kept", "fails", () => JSON.parse("")],
])("gives a retry %s if the client leaves during compression, which then %s", async (expected, _, finish) => {
  function start(leave: Leave) {
    let response: ServerResponse;
    return createApp(
      async (_, reply) => {
        response = reply.raw;
        return RECEIPT;
      },
      async function* (body) {
        yield body.slice(0, 90_000);
        await leave(response);
        yield finish(body.slice(90_000));
      },
    );
  }
  expect(await retryAfterLeaving(start)).toBe(expected);
});

it("doesn't replay a compressed body if the handler returned a stream", async () => {
  const start = (leave: Leave) =>
    createApp((_, reply) => leave(reply.raw).then(() => Readable.from([RECEIPT])));
  expect(await retryAfterLeaving(start)).toBe("409 answer-not-kept");
});

it("replays a compressed body if the client reset its HTTP/2 stream", async () => {
  const app = await createApp(async (_, reply) => {
    first.close(constants.NGHTTP2_CANCEL);
    await once(reply.raw, "close");
    return RECEIPT;
  });
  const server = createServer(app as never).listen(0, "127.0.0.1");
  await once(server, "listening");
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => session.close(() => server.close()));
  const headers = { ":method": "POST", "accept-encoding": "gzip", ...headersForAnn() };
  const first = session.request(headers).end("{}");
  await once(first, "close");
  expect(String(gunzipSync(await buffer(session.request(headers).end("{}"))))).toBe(RECEIPT);
});
