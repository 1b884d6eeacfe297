import express, { type RequestHandler } from "express";
import { fastify, type RouteHandlerMethod } from "fastify";
import { Hono, type MiddlewareHandler } from "hono";
import { describe, expect, it, onTestFinished } from "vitest";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { idempotency } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { serve } from "../../support/http-server.ts";

// Tests nested wrappers in each framework.

/** Requests are sequential, so these callbacks don't need the framework's request object. */
interface Rules {
  readonly scope: () => string | undefined;
  readonly key?: () => string | undefined;
  readonly required?: boolean;
}
type Options = Rules & { readonly store: ReturnType<typeof memoryStore>; readonly waitMs: number };
type App = (init: RequestInit) => Response | Promise<Response>;
type Nest = (outer: Options, inner: Options, work: () => string) => App | Promise<App>;

const URL = "http://app/";
const overFetch = (handle: (request: Request) => Promise<Response>): App => {
  return (init) => handle(new Request(URL, init));
};
const honoApp = (layers: Options[], work: () => string) => {
  const app = new Hono();
  for (const options of layers) app.use(idempotency(options) as MiddlewareHandler);
  return app.post("/", (c) => c.text(work()));
};

const NESTS: Record<string, Nest> = {
  fetch(outer, inner, work) {
    const route = idempotent((_: Request) => new Response(work()), inner);
    return overFetch(idempotent(route, outer));
  },
  Hono(outer, inner, work) {
    const app = honoApp([outer, inner], work);
    return (init) => app.request(URL, init);
  },
  "Hono inside fetch"(outer, inner, work) {
    const app = honoApp([inner], work);
    return overFetch(idempotent(async (request: Request) => app.fetch(request), outer));
  },
  async Express(outer, inner, work) {
    const route = forExpress.idempotent<RequestHandler>((_, response) => response.send(work()), inner);
    const router = express.Router().post("/", route);
    const { url, stop } = await serve(express().use(forExpress.idempotent(router, outer)));
    onTestFinished(stop);
    return (init) => fetch(url, init);
  },
  async Fastify(outer, inner, work) {
    const route = forFastify.idempotent<RouteHandlerMethod>(async () => work(), inner);
    const app = fastify({ forceCloseConnections: true }).post("/", forFastify.idempotent(route, outer));
    onTestFinished(() => app.close());
    const url = await app.listen({ host: "127.0.0.1", port: 0 });
    return (init) => fetch(url, init);
  },
};

/** Copies the request and response, like middleware that adds a header to both. */
function copying(route: (request: Request) => Response | Promise<Response>) {
  return async (request: Request) => {
    const response = await route(new Request(request));
    return new Response(response.body, response);
  };
}

const COPYING_NESTS: Record<string, Nest> = {
  "fetch, with middleware that copies the request and response": (outer, inner, work) =>
    overFetch(idempotent(copying(idempotent((_: Request) => new Response(work()), inner)), outer)),
  "Hono inside fetch, with middleware that copies the request and response": (outer, inner, work) =>
    overFetch(idempotent(copying(honoApp([inner], work).fetch), outer)),
};

let user = "";
const byUser = () => user;
const SHARED = { scope: () => "everybody" };

/** Sends the same key as each user and summarizes the responses. */
async function answers(nest: Nest, outer: Rules, inner: Rules, users: string[]) {
  const common = { store: memoryStore(), waitMs: 10_000 };
  let runs = 0;
  const send = await nest({ ...common, ...outer }, { ...common, ...inner }, () => `${user} ${++runs}`);
  const said: string[] = [];
  for (user of users) {
    const headers = { "idempotency-key": "invoice-1" };
    const response = await send({ method: "POST", headers, body: "{}" });
    const text = await response.text();
    said.push(response.ok ? text : String(response.status));
  }
  return said;
}

const TWO_USERS = ["ann", "bob", "ann", "bob"];
const EACH_THEIR_OWN = ["ann 1", "bob 2", "ann 1", "bob 2"];

describe.each(Object.entries({ ...NESTS, ...COPYING_NESTS }))(
  "nested idempotency wrappers whose outer scope is shared by all users (%s)",
  (_, nest) => {
    it.each<[string, Rules]>([
      ["its scope option", { scope: byUser }],
      ["its key option", { ...SHARED, key: byUser }],
    ])(
      "never replay one user's response to another if the inner wrapper identifies users by %s",
      async (_how, inner) => {
        expect(await answers(nest, SHARED, inner, TWO_USERS)).toEqual(EACH_THEIR_OWN);
      },
    );
  },
);

describe.each(Object.entries(NESTS))("nested idempotency wrappers (%s)", (_, nest) => {
  it("check the inner scope on every request, even if it matched the outer scope earlier", async () => {
    const onlyAnn = { scope: () => (user === "ann" ? "everybody" : undefined) };
    expect(await answers(nest, SHARED, onlyAnn, TWO_USERS)).toEqual(["ann 1", "401", "ann 1", "401"]);
  });

  it("keep users separate if one user's inner scope equals another user's outer scope", async () => {
    const byOrganization = { scope: () => (user === "1" ? "2" : "1") };
    const said = await answers(nest, byOrganization, { scope: byUser }, ["1", "5", "1", "5"]);
    expect(said).toEqual(["1 1", "5 2", "1 1", "5 2"]);
  });

  it("don't replay the inner wrapper's 400 for one user to a different user", async () => {
    const onlyBob = { scope: () => "everybody", key: () => (user === "bob" ? "signed" : undefined) };
    expect(await answers(nest, SHARED, onlyBob, TWO_USERS)).toEqual(["400", "bob 1", "400", "bob 1"]);
  });

  it("use the inner scope with the outer key if the inner wrapper finds no key", async () => {
    const inner = { scope: byUser, key: () => undefined, required: false };
    expect(await answers(nest, SHARED, inner, TWO_USERS)).toEqual(EACH_THEIR_OWN);
  });

  it("keep users separate if they share a scope function", async () => {
    expect(await answers(nest, { scope: byUser }, { scope: byUser }, TWO_USERS)).toEqual(EACH_THEIR_OWN);
  });
});

it("a retry doesn't rerun the code between two nested wrappers that share a scope function", async () => {
  const options = { store: memoryStore(), scope: () => "ann" };
  const route = idempotent((_: Request) => new Response("paid"), options);
  let runs = 0;
  const send = overFetch(
    idempotent((request: Request) => (runs++ ? Response.error() : route(request)), options),
  );
  const init = { method: "POST", headers: { "idempotency-key": "invoice-1" } };
  expect([await (await send(init)).text(), await (await send(init)).text(), runs]).toEqual([
    "paid",
    "paid",
    1,
  ]);
});

it("a handler runs once per user even if it returns the same Response object every time", async () => {
  const noContent = new Response(null, { status: 204 });
  const users: string[] = [];
  const nest: Nest = (outer, _, work) =>
    overFetch(
      idempotent(() => {
        users.push(work());
        return noContent;
      }, outer),
    );
  await answers(nest, { scope: byUser }, SHARED, TWO_USERS);
  expect(users).toEqual(["ann 1", "bob 2"]);
});
