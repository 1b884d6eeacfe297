import { createHash } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { buffer } from "node:stream/consumers";
import * as zlib from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { gate } from "../support/event-order.ts";
import { TOKEN } from "../support/fixture.ts";
import { serve } from "../support/http-server.ts";
import { SERVERS } from "./servers.ts";

// Each runtime's `fetch` decodes a different set of encodings. Either way, the client must be able to read the body.

type Transform = (bytes: Buffer) => Buffer;
const reverse: Transform = (bytes) => Buffer.from(bytes).reverse();
const CODECS: Readonly<Record<string, readonly [encode: Transform, decode: Transform]>> = {
  gzip: [zlib.gzipSync, zlib.gunzipSync],
  "x-gzip": [zlib.gzipSync, zlib.gunzipSync],
  deflate: [zlib.deflateSync, zlib.inflateSync],
  br: [zlib.brotliCompressSync, zlib.brotliDecompressSync],
  zstd: [zlib.zstdCompressSync, zlib.zstdDecompressSync],
  custom: [reverse, reverse],
};
const codecsOf = (header = "") =>
  (header.toLowerCase().match(/[\w-]+/g) ?? []).map((name) => CODECS[name] ?? []);

const noise = createHash("shake256", { outputLength: 20_000 }).update("seed").digest();
const BODIES = {
  "short text": Buffer.from("80,größe\n".repeat(100)),
  "long text": Buffer.from("a line of the export\n".repeat(5000)),
  "binary data": noise,
  "a gzip file": zlib.gzipSync(noise),
  nothing: Buffer.alloc(0),
};

interface Case {
  readonly encoding: string;
  readonly body: keyof typeof BODIES;
  readonly isChunked?: boolean;
  readonly init?: object;
  readonly delayMs?: number;
}

/** With these options, Bun or Deno leaves the body compressed. */
const RAW = { decompress: false, headers: { "accept-encoding": "identity" } };
const WRAPPERS = ["lockedResponse", "lockRoute", "idempotency", "idempotent"];

const CASES: readonly Case[] = [
  ...["gzip", "deflate", "br", "zstd"].flatMap((encoding): Case[] => [
    { encoding, body: "short text" },
    { encoding, body: "long text" },
    { encoding, body: "long text", isChunked: true },
    { encoding, body: "binary data" },
    { encoding, body: "long text", init: RAW },
    { encoding, body: "long text", init: RAW, isChunked: true },
  ]),
  ...["GZIP", "x-gzip", "gzip, br", "custom", "custom, gzip"].map(
    (encoding): Case => ({ encoding, body: "short text" }),
  ),
  { encoding: "gzip", body: "binary data", isChunked: true },
  { encoding: "gzip", body: "a gzip file" },
  { encoding: "gzip", body: "nothing" },
];

describe.each(Object.entries(SERVERS))(
  "a handler that returns a response from fetch(), on %s",
  (runtime, start) => {
    const stack = new AsyncDisposableStack();
    let gateway: Gateway;
    let url: string;

    beforeAll(async () => {
      gateway = await startGateway({ port: 0, tokens: TOKEN });
      stack.defer(() => gateway.close());
      url = await start(stack, new URL("../http/streaming-app.ts", import.meta.url));
    });
    afterAll(() => stack.disposeAsync());

    async function isReadable(
      wrapper: string,
      { encoding, body, isChunked, init = {}, delayMs }: Case,
      key = crypto.randomUUID(),
    ): Promise<boolean> {
      const encoded = codecsOf(encoding).reduce<Buffer>(
        (bytes, [encode]) => encode?.(bytes) ?? bytes,
        BODIES[body],
      );
      await using origin = await serve((_request, response) => {
        const length = isChunked ? {} : { "content-length": encoded.length };
        response.writeHead(200, { "content-encoding": encoding, ...length });
        if (!delayMs) return void response.end(encoded);
        response.flushHeaders();
        setTimeout(() => response.end(encoded), delayMs);
      });
      const headers = {
        "accept-encoding": Object.keys(CODECS).join(", "),
        "idempotency-key": key,
        "x-gateway": gateway.url,
        "x-token": TOKEN,
        "x-origin": origin.url,
        "x-init": JSON.stringify(init),
      };
      // Not `fetch`, which would decode the body itself.
      const sent = request(`${url}/${wrapper}`, { method: "POST", headers, agent: false }).on(
        "error",
        () => {},
      );
      try {
        const [response] = (await once(sent.end(), "response")) as [IncomingMessage];
        const received = await buffer(response);
        // workerd doesn't compress an empty body.
        if (received.length === 0) return BODIES[body].length === 0;
        return codecsOf(response.headers["content-encoding"])
          .reduceRight<Buffer>((bytes, [, decode]) => decode?.(bytes) ?? bytes, received)
          .equals(BODIES[body]);
      } catch {
        return false;
      }
    }

    it.each(WRAPPERS)("the client can decode a compressed body sent through %s", async (wrapper) => {
      const unreadable: Case[] = [];
      for (const each of CASES) if (!(await isReadable(wrapper, each))) unreadable.push(each);
      expect(unreadable).toEqual([]);
    });

    it("the client can decode a body that fetch left compressed, even if its first byte is delayed", async () => {
      const slow: Case = { encoding: "gzip", body: "long text", init: RAW, delayMs: 1500 };
      const results = await Promise.all(WRAPPERS.map((wrapper) => isReadable(wrapper, slow)));
      expect(results).toEqual(WRAPPERS.map(() => true));
    });

    // Bun and Deno don't indicate whether they decoded this body. Deno corrects the headers unless the response is
    // copied.
    const forBrotli = { Bun: [], Deno: ["idempotency", "idempotent"] }[runtime] ?? WRAPPERS;
    it.each(forBrotli)(
      "the client can decode a chunked, Brotli-compressed binary body sent through %s",
      async (wrapper) => {
        expect(await isReadable(wrapper, { encoding: "br", body: "binary data", isChunked: true })).toBe(
          true,
        );
      },
    );

    // workerd's responses are left as they are, so `idempotency` treats a chunked one as a stream.
    const forReplay = runtime === "workerd" ? ["idempotent"] : ["idempotency", "idempotent"];
    it.each(forReplay)("%s replays a compressed, chunked body intact", async (wrapper) => {
      const chunked: Case = { encoding: "gzip", body: "short text", isChunked: true };
      const key = crypto.randomUUID();
      expect(await isReadable(wrapper, chunked, key)).toBe(true);
      expect(await isReadable(wrapper, chunked, key)).toBe(true);
    });

    it("with cancelOnDisconnect, the body streams until the client disconnects, and then the lock is released", async () => {
      const canceled = gate();
      await using origin = await serve((_request, response) => {
        response.writeHead(200, { "content-type": "text/event-stream" });
        const timer = setInterval(() => response.write(": ping\n\n"), 20);
        response.once("close", () => {
          clearInterval(timer);
          canceled.open();
        });
      });
      const locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
      const isHeld = async () => (await locks.inspect("events")).held;
      const headers = { "x-gateway": gateway.url, "x-token": TOKEN, "x-origin": origin.url };
      const sent = request(`${url}/events`, { method: "POST", headers, agent: false }).on("error", () => {});
      const [response] = (await once(sent.end(), "response")) as [IncomingMessage];
      for (let i = 0; i < 10; i++) await once(response, "data");
      expect(await isHeld()).toBe(true);
      sent.destroy();
      await canceled.opened;
      await expect.poll(isHeld, { timeout: 15_000 }).toBe(false);
    });
  },
);
