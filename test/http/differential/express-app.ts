import type { RequestListener } from "node:http";
import { pipeline, Readable } from "node:stream";
import express, { type ErrorRequestHandler, type RequestHandler, type Response } from "express";
import { errorStatusOf } from "./plan.ts";
import { Scene } from "./shared-state.ts";

/** Mimics an error from the http-errors package. */
export const httpError = (statusCode: number) => Object.assign(new Error("no"), { statusCode, expose: true });

async function respond(scene: Scene, response: Response): Promise<unknown> {
  const { reply, status, header } = scene.plan;
  if (reply === "thrown") throw new Error("no");
  if (reply === "HTTP error") throw httpError(errorStatusOf(scene.plan));
  response.status(status).setHeader(...header);
  if (reply === "value") return response.json(scene.text);
  if (reply === "bare") return response.end(scene.text);
  if (reply === "empty") return response.end();
  if (reply === "file") return response.sendFile(scene.file);
  if (reply !== "written") return pipeline(Readable.from(scene.parts()), response, () => {});
  for await (const part of scene.parts()) response.write(part);
  return response.end();
}

const handler: RequestHandler = (request, response, next) => {
  const scene = Scene.of(request.get("x-scene"));
  return scene.work(() => respond(scene, response), next);
};

const inFront: RequestHandler = async (request, response, next) => {
  const scene = Scene.of(request.get("x-scene"));
  if (scene.plan.around === "cors") response.set("access-control-allow-origin", "*");
  // Mimics on-headers, which morgan, compression, and session middleware use.
  if (scene.plan.around === "rewriting") {
    const { writeHead } = response;
    response.writeHead = (...args: unknown[]) =>
      Reflect.apply(writeHead, response.append("x-stamp", "once"), args);
  }
  await scene.reach("before the handler");
  next();
};

const onError: ErrorRequestHandler = (error, _request, response, next) =>
  response.headersSent ? next(error) : response.status(error.statusCode ?? 500).send(error.message);

export function expressApp(wrap: (handler: RequestHandler) => RequestHandler): RequestListener {
  const [once, twice] = [wrap(handler), wrap(wrap(handler))];
  const route: RequestHandler = (request, ...rest) =>
    (Scene.of(request.get("x-scene")).plan.around === "another wrapper" ? twice : once)(request, ...rest);
  return express().use(express.json(), inFront).post("/", route).use(onError);
}
