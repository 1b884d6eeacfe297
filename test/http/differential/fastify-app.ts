import { createReadStream } from "node:fs";
import type { RequestListener } from "node:http";
import { pipeline, Readable } from "node:stream";
import { ReadableStream } from "node:stream/web";
import { createGzip } from "node:zlib";
import { type FastifyReply, type FastifyRequest, fastify, type RouteHandlerMethod } from "fastify";
import { httpError } from "./express-app.ts";
import { errorStatusOf } from "./plan.ts";
import { Scene } from "./shared-state.ts";

const sceneOf = ({ headers }: FastifyRequest) => Scene.of(headers["x-scene"]);

function payloadOf(scene: Scene, reply: FastifyReply): unknown {
  const { reply: kind, status, header } = scene.plan;
  if (kind === "thrown") throw new Error("no");
  if (kind === "HTTP error") throw httpError(errorStatusOf(scene.plan));
  reply.code(status);
  // Fastify sets a stream's headers where nothing catches Node's invalid header error.
  const isStream = !["value", "bare", "empty"].includes(kind) || scene.plan.around === "rewriting";
  reply.header(header[0], isStream ? encodeURI(header[1]) : header[1]);
  if (kind === "value") return { text: scene.text };
  if (kind === "bare") return scene.text;
  if (kind === "empty") return undefined;
  if (kind === "file") return createReadStream(scene.file);
  return kind === "written" ? ReadableStream.from(scene.parts()) : Readable.from(scene.parts());
}

const handler: RouteHandlerMethod = (request, reply) => {
  const scene = sceneOf(request);
  const give = (payload: unknown) => (scene.plan.style === "async" ? payload : void reply.send(payload));
  return scene.work(
    () => give(payloadOf(scene, reply)),
    (error) => reply.send(error),
  );
};

export async function fastifyApp(
  wrap: (handler: RouteHandlerMethod) => RouteHandlerMethod,
): Promise<RequestListener> {
  const app = fastify();
  const [once, twice] = [wrap(handler), wrap(wrap(handler))];
  app.addHook("preHandler", async (request, reply) => {
    if (sceneOf(request).plan.around === "cors") reply.header("access-control-allow-origin", "*");
    await sceneOf(request).reach("before the handler");
  });
  // Converts a string to a stream, like @fastify/compress.
  app.addHook("onSend", (request, reply, payload, done) => {
    if (sceneOf(request).plan.around !== "rewriting" || typeof payload !== "string")
      return done(null, payload);
    reply.header("content-encoding", "gzip").removeHeader("content-length");
    return done(
      null,
      pipeline(Readable.from([payload]), createGzip(), () => {}),
    );
  });
  app.post("/", (request, reply) =>
    (sceneOf(request).plan.around === "another wrapper" ? twice : once).call(app, request, reply),
  );
  await app.ready();
  return app.routing;
}
