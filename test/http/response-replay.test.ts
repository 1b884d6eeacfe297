import { brotliCompressSync, deflateSync, gzipSync } from "node:zlib";
import type { MiddlewareHandler } from "hono";
import { cors } from "hono/cors";
import { requestId } from "hono/request-id";
import { expect, it } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { createPaymentApp } from "./payment-app.ts";

onEveryEngine("a response replayed by idempotency()", (fixture) => {
  it("has the handler's stored headers, plus fresh headers from earlier middleware", async () => {
    const cached: MiddlewareHandler = (c, next) => {
      c.header("cache-control", "max-age=60");
      return next();
    };
    const own = { etag: '"v1"', "content-disposition": "attachment", "cache-control": "no-store" };
    const app = createPaymentApp(fixture, {
      around: (guard) => [requestId(), cors({ origin: (origin) => origin }), cached, guard],
      work(c) {
        for (const [name, value] of Object.entries(own)) c.header(name, value);
        return c.text("paid");
      },
    });
    await app.send({ headers: { "x-request-id": "first", origin: "https://a.example" } });
    const again = await app.send({ headers: { "x-request-id": "second", origin: "https://b.example" } });
    expect(Object.fromEntries(again.headers)).toMatchObject({
      ...own,
      "x-request-id": "second",
      "access-control-allow-origin": "https://b.example",
      "idempotent-replayed": "true",
    });
  });

  it.each([
    ["gzip", gzipSync],
    ["deflate", deflateSync],
    ["br", brotliCompressSync],
  ])("stays compressed with %s only if the retry's Accept-Encoding allows it", async (encoding, compress) => {
    const compressed = new Uint8Array(compress("paid"));
    const app = createPaymentApp(fixture, {
      work: () => new Response(compressed, { headers: { "content-encoding": encoding } }),
    });
    async function send(accepted?: string) {
      const answer = await app.send({ headers: accepted ? { "accept-encoding": accepted } : {} });
      return [answer.headers.get("content-encoding"), new Uint8Array(await answer.arrayBuffer())];
    }
    for (const accepted of [encoding, `zstd, ${encoding.toUpperCase()};q=0.5`, "*"])
      expect(await send(accepted), accepted).toEqual([encoding, compressed]);
    for (const accepted of [undefined, "identity", `*, ${encoding}; q=0`])
      expect(await send(accepted), accepted).toEqual([null, new TextEncoder().encode("paid")]);
  });

  it("is returned if the retry has an equivalent Content-Type, but not if it has a different charset", async () => {
    const app = createPaymentApp(fixture);
    const send = async (type: string) => (await app.send({ headers: { "content-type": type } })).status;
    for (const type of [
      "application/json; charset=utf-8",
      "application/json",
      'Application/JSON;charset="UTF-8"',
    ])
      expect(await send(type), type).toBe(201);
    expect([await send("application/json; charset=utf-16"), app.runs.count]).toEqual([422, 1]);
  });

  it.each([307, 308, 400, 422])(
    "is returned for an equivalent Content-Type if its status is %i",
    async (status) => {
      const app = createPaymentApp(fixture, { work: () => new Response("not here", { status }) });
      await app.send({ headers: { "content-type": "application/json" } });
      const again = await app.send({ headers: { "content-type": "application/json; charset=utf-8" } });
      expect([again.status, await again.text(), app.runs.count]).toEqual([status, "not here", 1]);
    },
  );
});
