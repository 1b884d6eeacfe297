import type { RequestListener } from "node:http";
import { pipeline, Readable } from "node:stream";
import express, { type ErrorRequestHandler, type RequestHandler, type Response } from "express";
import { errorStatusOf } from "./random-handler-behaviors.ts";
import { ScenarioState } from "./state-shared-with-handler.ts";

/** Mimics an error from the http-errors package. */
export const httpError = (statusCode: number) => Object.assign(new Error("no"), { statusCode, expose: true });

async function respond(scenario: ScenarioState, response: Response): Promise<unknown> {
  const { reply, status, header } = scenario.plan;
  if (reply === "thrown") throw new Error("no");
  if (reply === "HTTP error") throw httpError(errorStatusOf(scenario.plan));
  response.status(status).setHeader(...header);
  if (reply === "value") return response.json(scenario.text);
  if (reply === "bare") return response.end(scenario.text);
  if (reply === "empty") return response.end();
  if (reply === "file") return response.sendFile(scenario.file);
  if (reply !== "written") return pipeline(Readable.from(scenario.parts()), response, () => {});
  for await (const part of scenario.parts()) response.write(part);
  return response.end();
}

const handler: RequestHandler = (request, response, next) => {
  const scenario = ScenarioState.of(request.get("x-scene"));
  return scenario.work(() => respond(scenario, response), next);
};

const upstreamMiddleware: RequestHandler = async (request, response, next) => {
  const scenario = ScenarioState.of(request.get("x-scene"));
  if (scenario.plan.around === "cors") response.set("access-control-allow-origin", "*");
  // Mimics on-headers, which morgan, compression, and session middleware use.
  if (scenario.plan.around === "rewriting") {
    const { writeHead } = response;
    response.writeHead = (...args: unknown[]) =>
      Reflect.apply(writeHead, response.append("x-stamp", "once"), args);
  }
  await scenario.reach("before the handler");
  next();
};

const onError: ErrorRequestHandler = (error, _request, response, next) =>
  response.headersSent ? next(error) : response.status(error.statusCode ?? 500).send(error.message);

export function expressApp(wrap: (handler: RequestHandler) => RequestHandler): RequestListener {
  const [wrappedOnce, wrappedTwice] = [wrap(handler), wrap(wrap(handler))];
  const route: RequestHandler = (request, ...rest) =>
    (ScenarioState.of(request.get("x-scene")).plan.around === "another wrapper" ? wrappedTwice : wrappedOnce)(
      request,
      ...rest,
    );
  return express().use(express.json(), upstreamMiddleware).post("/", route).use(onError);
}
