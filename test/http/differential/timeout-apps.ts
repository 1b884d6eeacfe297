import type { RequestListener } from "node:http";
import { setImmediate as nextTurn } from "node:timers/promises";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { type FastifyReply, fastify, type RouteHandlerMethod } from "fastify";
import { httpError } from "./express-app.ts";

/** Describes a route that's still running when a timeout responds. */
export interface TimeoutPlan {
  readonly place: "in front" | "in the handler" | "in a router" | "in a hidden router" | "after next()";
  readonly action: "answers" | "passes on an error";
  readonly status: number;
  readonly style: "async" | "callback";
  /** `at once` finishes the work before the app's error handler or hook sends the timeout response. */
  readonly workEnds: "at once" | "after the response";
}

export interface SlowWork {
  /** Registers a request's timeout callback. */
  onTimeUp(fire: () => void): void;
  work(): Promise<void>;
}

const TIMEOUT_HEADERS = { "retry-after": "1" };

export function slowExpressApp(
  { place, action: way, status, style }: TimeoutPlan,
  { onTimeUp, work }: SlowWork,
  wrap: (handler: RequestHandler) => RequestHandler,
): RequestListener {
  const setTimer: RequestHandler = (_request, response, next) =>
    onTimeUp(() =>
      way === "answers" ? response.status(status).set(TIMEOUT_HEADERS).send("slow") : next(httpError(status)),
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
  const handlersByPlace = {
    "in front": [timeout, wrap(route)],
    "in the handler": [wrap(route)],
    "in a router": [wrap(router)],
    "in a hidden router": [wrap((request, response, next) => router(request, response, next))],
    "after next()": [wrap((_request, _response, next) => next()), timeout, route],
  };
  const onError: ErrorRequestHandler = (error, _request, response, _next) =>
    nextTurn().then(() => response.status(error.statusCode).send(error.message));
  return express().use(express.json(), ...handlersByPlace[place], onError);
}

/** Fastify has no routers, so every `place` except "in front" means inside the handler. */
export async function slowFastifyApp(
  { place, action: way, status, style }: TimeoutPlan,
  { onTimeUp, work }: SlowWork,
  wrap: (handler: RouteHandlerMethod) => RouteHandlerMethod,
): Promise<RequestListener> {
  const setTimer = (reply: FastifyReply) =>
    onTimeUp(() =>
      way === "answers"
        ? reply.code(status).headers(TIMEOUT_HEADERS).send("slow")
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
