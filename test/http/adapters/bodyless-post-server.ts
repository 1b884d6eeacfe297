import type { ServerResponse } from "node:http";
import express from "express";
import { fastify } from "fastify";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { serve } from "../../support/http-server.ts";

// Starts the framework named by the first argument and prints its URL. Its middleware masks a card number in `end`.

const options = { store: memoryStore(), scope: () => "ann", waitMs: 10_000 };

function maskCard(response: ServerResponse): void {
  const end = response.end.bind(response);
  response.end = (chunk?: unknown) => end(chunk && String(chunk).replace("4242", "****"));
}

async function startExpress(): Promise<string> {
  const app = express().use(express.json(), (_request, response, next) => {
    maskCard(response);
    next();
  });
  const capture: express.RequestHandler = (_, response) => response.status(201).json({ card: "4242" });
  return (await serve(app.post("/capture", idempotent(capture, options)))).url;
}

function startFastify(): Promise<string> {
  return fastify()
    .addHook("onRequest", async (_request, reply) => maskCard(reply.raw))
    .post(
      "/capture",
      forFastify.idempotent(async (_request, reply) => reply.code(201).send({ card: "4242" }), options),
    )
    .listen({ port: 0, host: "127.0.0.1" });
}

console.log(await (process.argv[2] === "Express" ? startExpress() : startFastify()));
