import { createReadStream } from "node:fs";
import type { RequestListener } from "node:http";
import { pipeline, Readable } from "node:stream";
import { ReadableStream } from "node:stream/web";
import { createGzip } from "node:zlib";
import { type FastifyReply, type FastifyRequest, fastify, type RouteHandlerMethod } from "fastify";
import { httpError } from "./express-app.ts";
import { errorStatusOf } from "./random-handler-behaviors.ts";
import { ScenarioState } from "./state-shared-with-handler.ts";

const scenarioOf = ({ headers }: FastifyRequest) => ScenarioState.of(headers["x-scene"]);

function payloadOf(scenario: ScenarioState, reply: FastifyReply): unknown {
  const { reply: kind, status, header } = scenario.plan;
  if (kind === "thrown") throw new Error("no");
  if (kind === "HTTP error") throw httpError(errorStatusOf(scenario.plan));
  reply.code(status);
  // Fastify sets a stream's headers where nothing catches Node's invalid header error.
  const isStream = !["value", "bare", "empty"].includes(kind) || scenario.plan.around === "rewriting";
  reply.header(header[0], isStream ? encodeURI(header[1]) : header[1]);
  if (kind === "value") return { text: scenario.text };
  if (kind === "bare") return scenario.text;
  if (kind === "empty") return undefined;
  if (kind === "file") return createReadStream(scenario.file);
  return kind === "written" ? ReadableStream.from(scenario.parts()) : Readable.from(scenario.parts());
}

const handler: RouteHandlerMethod = (request, reply) => {
  const scenario = scenarioOf(request);
  const sendPayload = (payload: unknown) =>
    scenario.plan.style === "async" ? payload : void reply.send(payload);
  return scenario.work(
    () => sendPayload(payloadOf(scenario, reply)),
    (error) => reply.send(error),
  );
};

export async function fastifyApp(
  wrap: (handler: RouteHandlerMethod) => RouteHandlerMethod,
): Promise<RequestListener> {
  const app = fastify();
  const [wrappedOnce, wrappedTwice] = [wrap(handler), wrap(wrap(handler))];
  app.addHook("preHandler", async (request, reply) => {
    if (scenarioOf(request).plan.around === "cors") reply.header("access-control-allow-origin", "*");
    await scenarioOf(request).reach("before the handler");
  });
  // Converts a string to a stream, like @fastify/compress.
  app.addHook("onSend", (request, reply, payload, done) => {
    if (scenarioOf(request).plan.around !== "rewriting" || typeof payload !== "string")
      return done(null, payload);
    reply.header("content-encoding", "gzip").removeHeader("content-length");
    return done(
      null,
      pipeline(Readable.from([payload]), createGzip(), () => {}),
    );
  });
  app.post("/", (request, reply) =>
    (scenarioOf(request).plan.around === "another wrapper" ? wrappedTwice : wrappedOnce).call(
      app,
      request,
      reply,
    ),
  );
  await app.ready();
  return app.routing;
}
