import type { RequestListener } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { type FastifyReply, fastify, type RouteHandlerMethod } from "fastify";
import { httpError } from "./express-app.ts";

/** A route that is still at work when a timeout answers. */
export interface Timeout {
  readonly place: "in front" | "in the handler" | "in a router" | "in a hidden router" | "after next()";
  readonly way: "answers" | "passes on an error";
  readonly status: number;
  readonly style: "async" | "callback";
  /** `at once`: the work ends before the app's error handler or hook has sent the timeout's response. */
  readonly workEnds: "at once" | "after the response";
}

export interface SlowWork {
  /** Sets the timer of a request. */
  onTimeUp(fire: () => void): void;
  work(): Promise<void>;
}

/** Inside the handler, Retry-After makes a timeout's response a refusal, unless the handler has committed. */
const headersAt = (place: Timeout["place"]) =>
  place === "in front" || place === "after next()" ? { "retry-after": "1" } : {};

export function slowExpressApp(
  { place, way, status, style }: Timeout,
  { onTimeUp, work }: SlowWork,
  wrap: (handler: RequestHandler) => RequestHandler,
): RequestListener {
  const setTimer: RequestHandler = (_request, response, next) =>
    onTimeUp(() =>
      way === "answers"
        ? response.status(status).set(headersAt(place)).send("slow")
        : next(httpError(status)),
    );
  const timeout: RequestHandler = (request, response, next) => {
    setTimer(request, response, next);
    next();
  };
  const route: RequestHandler = (request, response, next) => {
    if (place === "in the handler") setTimer(request, response, next);
    const done = work();
    return style === "async" ? done : undefined;
  };
  const router = express.Router().use(timeout, route);
  const steps = {
    "in front": [timeout, wrap(route)],
    "in the handler": [wrap(route)],
    "in a router": [wrap(router)],
    "in a hidden router": [wrap((request, response, next) => router(request, response, next))],
    "after next()": [wrap((_request, _response, next) => next()), timeout, route],
  };
  const onError: ErrorRequestHandler = (error, _request, response, _next) =>
    nextTurn().then(() => response.status(error.statusCode).send(error.message));
  return express().use(express.json(), ...steps[place], onError);
}

/** Fastify has no routers, so every place but the first is in the handler. */
export async function slowFastifyApp(
  { place, way, status, style }: Timeout,
  { onTimeUp, work }: SlowWork,
  wrap: (handler: RouteHandlerMethod) => RouteHandlerMethod,
): Promise<RequestListener> {
  const setTimer = (reply: FastifyReply) =>
    onTimeUp(() =>
      way === "answers"
        ? reply
            .code(status)
            .headers(headersAt(place === "in front" ? place : "in the handler"))
            .send("slow")
        : reply.send(httpError(status)),
    );
  const app = fastify();
  if (place === "in front") app.addHook("preHandler", async (_request, reply) => setTimer(reply));
  app.addHook("onSend", (_request, _reply, payload) => nextTurn(payload));
  app.post(
    "/",
    wrap((_request, reply) => {
      if (place !== "in front") setTimer(reply);
      const done = work();
      return style === "async" ? done.then(() => reply) : undefined;
    }),
  );
  await app.ready();
  return app.routing;
}
