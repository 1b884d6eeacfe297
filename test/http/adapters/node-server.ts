import { Readable } from "node:stream";
import express from "express";
import { fastify } from "fastify";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";

// The routes from examples/next, implemented in Express or Fastify.

const { SHAPE, SHOP_URL, PORT } = process.env;
const FORM_OPTIONS = { scope: () => "guests", waitMs: 30_000 };

async function order(body: unknown) {
  const shopResponse = await fetch(`${SHOP_URL}/orders`, { method: "POST", body: JSON.stringify(body) });
  const type = shopResponse.headers.get("content-type") ?? "application/json";
  return { status: shopResponse.status, type, body: Readable.fromWeb(shopResponse.body as never) };
}

async function checkOut(item: string): Promise<string> {
  const shopResponse = await fetch(`${SHOP_URL}/orders`, { method: "POST", body: JSON.stringify({ item }) });
  return `${SHOP_URL}/thanks/${await shopResponse.text()}`;
}

function serveExpress(): void {
  const app = express().use(express.json({ limit: "2mb" }), express.urlencoded());
  app.post(
    "/orders",
    forExpress.idempotent(
      async (request, response) => {
        const { status, type, body } = await order(request.body);
        response.status(status).setHeader("content-type", type);
        if (type === "application/json") return void response.end(Buffer.concat(await body.toArray()));
        for await (const chunk of body) response.write(chunk);
        response.end();
      },
      { scope: (request) => request.headers.authorization },
    ),
  );
  app.post(
    "/checkout",
    forExpress.idempotent(
      async (request, response) => response.redirect(303, await checkOut(request.body.item)),
      {
        ...FORM_OPTIONS,
        key: (request) => request.body.key,
      },
    ),
  );
  app.listen(Number(PORT), "127.0.0.1");
}

async function serveFastify(): Promise<void> {
  const app = fastify({ bodyLimit: 2_000_000 });
  app.addContentTypeParser(
    "application/x-www-form-urlencoded",
    { parseAs: "string" },
    (_request, body, done) => done(null, Object.fromEntries(new URLSearchParams(body as string))),
  );
  app.post(
    "/orders",
    forFastify.idempotent(
      async (request, reply) => {
        const { status, type, body } = await order(request.body);
        reply.code(status).type(type);
        return type === "application/json" ? Buffer.concat(await body.toArray()) : body;
      },
      { scope: (request) => request.headers.authorization },
    ),
  );
  app.post<{ Body: { key: string; item: string } }>(
    "/checkout",
    forFastify.idempotent(async (request, reply) => reply.redirect(await checkOut(request.body.item), 303), {
      ...FORM_OPTIONS,
      key: (request) => request.body.key,
    }),
  );
  await app.listen({ port: Number(PORT), host: "127.0.0.1" });
}

await (SHAPE === "Express" ? serveExpress() : serveFastify());
