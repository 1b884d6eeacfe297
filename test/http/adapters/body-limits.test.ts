import { buffer } from "node:stream/consumers";
import { getRequestListener } from "@hono/node-server";
import express, { type RequestHandler } from "express";
import { fastify } from "fastify";
import { Hono, type MiddlewareHandler } from "hono";
import { describe, expect, it, onTestFinished } from "vitest";
import { restStore, type Store } from "../../../packages/sdk/core/index.ts";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { idempotency } from "../../../packages/sdk/http/hono/index.ts";
import { onRealEngine, TOKEN } from "../../support/fixture.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";

interface Options {
  readonly store: Store;
  readonly scope: () => string;
  readonly waitMs: number;
  readonly maxRequestBytes?: number;
}

/** Starts an app and returns its URL. */
type Start = (options: Options) => Promise<string>;

const SIZE = 1_500_000;
const FORM = "multipart/form-data; boundary=x";

async function listen(listener: Parameters<typeof serve>[0]): Promise<string> {
  const { url, stop } = await serve(listener);
  onTestFinished(stop);
  return url;
}

function inExpress(...parsers: RequestHandler[]): Start {
  const save: RequestHandler = (_request, response) => void response.send("saved");
  return (options) => listen(express().use(...parsers, forExpress.idempotent(save, options)));
}

function inHono(parse: MiddlewareHandler): Start {
  return (options) => {
    const app = new Hono().post("/", parse, idempotency(options), (c) => c.text("saved"));
    return listen(getRequestListener(app.fetch, { overrideGlobalObjects: false }));
  };
}

function inFastify(parse: (stream: NodeJS.ReadableStream) => Promise<unknown>): Start {
  return (options) => {
    const app = fastify({ forceCloseConnections: true });
    app.addContentTypeParser("*", (_request: unknown, stream: NodeJS.ReadableStream) => parse(stream));
    app.post(
      "/",
      forFastify.idempotent(async () => "saved", options),
    );
    onTestFinished(() => app.close());
    return app.listen({ host: "127.0.0.1", port: 0 });
  };
}

/** Mimics multer, which leaves `body` empty and puts the upload in `file`. */
const parseUpload: RequestHandler = async (request, _response, next) => {
  const bytes = await buffer(request);
  Object.assign(request, {
    body: {},
    file: { originalname: "photo.jpg", size: bytes.length, buffer: bytes },
  });
  next();
};

onRealEngine("maxRequestBytes in the idempotency wrappers", (fixture) => {
  describe.each(["with a Content-Length", "in chunks"])("for a body sent %s", (how) => {
    /** Returns a function that uploads a large body made of one character, always with the same key. */
    async function uploader(start: Start, type: string, limit: Partial<Options> = {}) {
      const store = restStore({ url: fixture.gateway.url, token: TOKEN });
      const url = await start({ store, scope: () => "ann", waitMs: 10_000, ...limit });
      const headers = { ...headersForAnn(), "content-type": type };
      return async (character: string) => {
        const blob = new Blob([`["${character.repeat(SIZE)}"]`]);
        const body = how === "in chunks" ? blob.stream() : blob;
        const response = await fetch(url, { method: "POST", headers, body, duplex: "half" } as RequestInit);
        await response.arrayBuffer();
        return `${response.status}${response.headers.has("idempotent-replayed") ? " replayed" : ""}`;
      };
    }

    it.each<[string, Start, string]>([
      ["express.json()", inExpress(express.json({ limit: "2mb" })), "application/json"],
      ["express.raw()", inExpress(express.raw({ type: "image/*", limit: "2mb" })), "image/jpeg"],
      ["an upload parser in Express", inExpress(parseUpload), FORM],
      ["a Fastify parser", inFastify(buffer), "image/jpeg"],
      ["a Fastify form parser", inFastify(async (stream) => ({ photo: await buffer(stream) })), FORM],
      ["c.req.json() in Hono", inHono((c, next) => c.req.json().then(next)), "application/json"],
      ["c.req.blob() in Hono", inHono((c, next) => c.req.blob().then(next)), "image/jpeg"],
    ])("by default, accepts and compares a 1.5 MB body already parsed by %s", async (_, start, type) => {
      const upload = await uploader(start, type);
      expect([await upload("a"), await upload("a"), await upload("b")]).toEqual([
        "200",
        "200 replayed",
        "422",
      ]);
    });

    it.each<[string, Start]>([
      ["Express", inExpress(express.json({ limit: "2mb" }))],
      ["Hono", inHono((c, next) => c.req.json().then(next))],
    ])(
      "returns 413 for an oversized parsed body in %s if the limit is set explicitly, even to the default",
      async (_, start) => {
        const upload = await uploader(start, "application/json", { maxRequestBytes: 1_048_576 });
        expect(await upload("a")).toBe("413");
      },
    );

    it.each<[string, Start]>([
      ["Express", inExpress(express.json({ limit: "2mb" }))],
      ["Fastify", inFastify(async (stream) => stream)],
      ["Hono", inHono((_c, next) => next())],
    ])("returns 413 for an unparsed body over the default limit in %s", async (_, start) => {
      const upload = await uploader(start, "image/jpeg");
      expect(await upload("a")).toBe("413");
    });
  });
});
