import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { type FastifyInstance, type FastifyReply, type FastifyRequest, fastify } from "fastify";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { serve } from "../../support/http-server.ts";
import type { Adapter, Attempt } from "./attempt.ts";
import { type Layer, type Stack, splitAtWrapper } from "./stacks.ts";

/** Express middleware can't await the handler, so a transaction ends when the response does. */
function expressTransaction(attempt: Attempt): RequestHandler {
  return (_request, response, next) => {
    const { end } = response;
    response.end = (...args: unknown[]) => {
      try {
        attempt.endTransaction(response.statusCode < 400);
      } catch {
        // As long as "paid", so the Content-Length is still right.
        return Reflect.apply(end, response.status(500), ["fail"]);
      }
      return Reflect.apply(end, response, args);
    };
    next();
  };
}

function expressMiddleware(layer: Layer, attempt: Attempt): RequestHandler {
  if (layer === "transaction") return expressTransaction(attempt);
  return (_request, response, next) => {
    void attempt.timeUp.then(() =>
      layer === "throwing timeout" ? next(new Error("too slow")) : response.status(503).send("too slow"),
    );
    next();
  };
}

const onError: ErrorRequestHandler = (_error, _request, response, _next) =>
  response.status(500).send("failed");

type Wrap = (handler: RequestHandler) => RequestHandler;
type ExpressShape = (wrap: Wrap, inner: RequestHandler[]) => RequestHandler[];

/** `inner` ends with the handler. */
const EXPRESS_SHAPES: Record<string, ExpressShape> = {
  "around the handler": (wrap, inner) => inner.map(wrap),
  "around next()": (wrap, inner) => [wrap((_request, _response, next) => next()), ...inner],
  "around a router": (wrap, inner) => [wrap(express.Router().use(...inner))],
  "around a mounted app": (wrap, inner) => [wrap(express().use(...inner))],
};

export const expressAdapter: Adapter = {
  timeouts: ["throwing timeout", "returning timeout"],
  shapes: Object.keys(EXPRESS_SHAPES),
  isPossible: ({ shape, layers }) => shape !== "around the handler" || layers.at(-1) === "wrapper",
  async start(stack, attempt, resources) {
    const pay: RequestHandler = async (_request, response) => {
      await attempt.work(stack);
      if (!response.headersSent) response.status(201).send("paid");
    };
    const [before, after] = splitAtWrapper(stack);
    const build = (layers: Layer[]) => layers.map((layer) => expressMiddleware(layer, attempt));
    const wrap: Wrap = (handler) => forExpress.idempotent(handler, attempt.wrapperOptions(stack));
    const route = (EXPRESS_SHAPES[stack.shape] as ExpressShape)(wrap, [...build(after), pay]);
    const { url } = resources.use(
      await serve(express().use(express.json(), ...build(before), ...route, onError)),
    );
    return (init) => fetch(url, init);
  },
};

type Route = (request: FastifyRequest, reply: FastifyReply) => Promise<unknown>;

/** Layers before the wrapper are hooks. */
function addHook(app: FastifyInstance, layer: Layer, attempt: Attempt): void {
  if (layer === "transaction") {
    app.addHook("onSend", async (_request, reply) => attempt.endTransaction(reply.statusCode < 400));
  } else if (layer !== "handlerTimeout") {
    app.addHook("preHandler", async (_request, reply) => {
      void attempt.timeUp.then(() => {
        if (layer === "throwing timeout") reply.send(new Error("too slow"));
        else reply.code(503).send("too slow");
      });
    });
  }
}

/** Layers after the wrapper are functions around the handler. */
function decorate(inner: Route, layer: Layer, attempt: Attempt): Route {
  return (request, reply) => {
    if (layer === "transaction")
      return attempt.inTransaction(
        () => inner(request, reply),
        () => reply.statusCode < 400,
      );
    const timedOut =
      layer === "throwing timeout"
        ? attempt.throwWhenTimeIsUp()
        : attempt.timeUp.then(() => {
            reply.code(503);
            return "too slow";
          });
    return Promise.race([inner(request, reply), timedOut]);
  };
}

function isPossibleInFastify(stack: Stack): boolean {
  const [before, after] = splitAtWrapper(stack);
  // Hooks of different kinds have a fixed order.
  return !after.includes("handlerTimeout") && before[1] !== "transaction";
}

export const fastifyAdapter: Adapter = {
  timeouts: ["throwing timeout", "returning timeout", "handlerTimeout"],
  shapes: ["at the root", "in a plugin"],
  isPossible: isPossibleInFastify,
  async start(stack, attempt, resources) {
    const pay: Route = async (_request, reply) => {
      await attempt.work(stack);
      if (!reply.sent) reply.code(201);
      return "paid";
    };
    const [before, after] = splitAtWrapper(stack);
    const handler = after.reduceRight((inner, layer) => decorate(inner, layer, attempt), pay);
    const route = forFastify.idempotent(handler, attempt.wrapperOptions(stack));
    const options = before.includes("handlerTimeout") ? { handlerTimeout: attempt.timeoutMs } : {};
    const app = fastify();
    for (const layer of before) addHook(app, layer, attempt);
    if (stack.shape === "at the root") app.post("/", options, route);
    else app.register(async (plugin) => void plugin.post("/", options, route));
    await app.ready();
    const { url } = resources.use(await serve(app.routing));
    return (init) => fetch(url, init);
  },
};
