import { type Handler, Hono, type MiddlewareHandler } from "hono";
import { HTTPException } from "hono/http-exception";
import { validator } from "hono/validator";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn, serveApp } from "./payment-app.ts";

/** Middleware that always runs the handler. */
const guard = idempotency({
  once: () => (_key, fn) =>
    Promise.resolve(fn({} as never)).then((result) => ({
      outcome: "ran",
      result,
      fence: 1,
      recorded: true,
    })),
});

it.each([
  ["a real server", {}],
  // For apps with libraries that do not support the server's own Request and Response.
  ["a server with overrideGlobalObjects: false", { overrideGlobalObjects: false }],
])(
  "the handler can read the body after idempotency() and other middleware have read it, on %s",
  async (_which, options) => {
    const app = new Hono();
    app.post("/json", guard, async (c) => c.json(await c.req.json()));
    app.post("/raw", guard, async (c) => c.text(await new Response(c.req.raw.body).text()));
    app.post(
      "/validated",
      async (c, next) => {
        await c.req.json();
        await next();
      },
      guard,
      async (c) => c.json(await c.req.json()),
    );
    await using server = await serveApp(app, options);
    const request = { method: "POST", headers: headersForAnn(), body: '{"a":1}' };
    for (const path of ["json", "raw", "validated"]) {
      const answer = await fetch(`${server.url}/${path}`, request);
      expect([path, answer.status, await answer.text()]).toEqual([path, 200, '{"a":1}']);
    }
  },
);

/** Records the fingerprints that the middleware computes. */
function watched(...before: MiddlewareHandler[]) {
  const seen: string[] = [];
  const app = new Hono();
  for (const middleware of before) app.use(middleware);
  app.use(
    idempotency({
      once:
        () =>
        (_key, fn, { fingerprint = "" } = {}) => {
          seen.push(fingerprint);
          return Promise.resolve(fn({} as never)).then((result) => ({ outcome: "remembered", result }));
        },
    }),
  );
  app.post("/", async (c) => c.json(await c.req.parseBody()));
  const send = (body: BodyInit) =>
    app.request("/", {
      method: "POST",
      body,
      headers: { authorization: "Bearer ann", "idempotency-key": "k" },
    });
  return { seen, send, app };
}

const form = (fields: Readonly<Record<string, string | File>>) => {
  const data = new FormData();
  for (const [name, value] of Object.entries(fields)) data.append(name, value);
  return data;
};
const readsForm: MiddlewareHandler = async (c, next) => {
  await c.req.formData();
  await next();
};

describe("idempotency() gives identical forms the same fingerprint despite different multipart boundaries", () => {
  const slip = (text: string) => new File([text], "slip.txt", { type: "text/plain" });
  it.each([
    ["if idempotency() reads the form first", []],
    ["if earlier middleware, such as a CSRF check, already read the form", [readsForm]],
  ])("%s", async (_who, before) => {
    const { seen, send } = watched(...before);
    for (const body of [
      form({ amount: "10", slip: slip("paid") }),
      form({ amount: "10", slip: slip("paid") }),
      form({ amount: "11", slip: slip("paid") }),
      form({ amount: "10", slip: slip("open") }),
      new URLSearchParams({ amount: "10" }),
      new URLSearchParams({ amount: "10" }),
    ])
      expect((await send(body)).status).toBe(200);
    const [first, again, amount, file, plain, plainAgain] = seen;
    expect([again, plainAgain]).toEqual([first, plain]);
    expect(new Set([first, amount, file, plain]).size).toBe(4);
  });
});

it("idempotency() throws an error that suggests c.req.json() if the body was consumed from c.req.raw", async () => {
  const { app, send } = watched(async (c, next) => {
    await c.req.raw.text();
    await next();
  });
  app.onError((error, c) => c.text(error.message, 500));
  expect(await (await send("10")).text()).toMatch(
    /the body was already consumed from c\.req\.raw.* c\.req\.json\(\)/,
  );
});

onEveryEngine("idempotency() when a request is rejected with a 4xx", (fixture) => {
  const idempotent = () => idempotency({ store: restStore({ url: fixture.gateway.url, token: TOKEN }) });
  const valid = validator("json", (order: { postcode: string }, c) =>
    /^\d{5}$/.test(order.postcode) ? order : c.json({ error: "postcode has five digits" }, 400),
  );
  const take: Handler = (c) => c.json({ order: 1 }, 201);
  const throwing = validator("json", (order: { postcode: string }) => {
    if (order.postcode.length !== 5) throw new HTTPException(422, { message: "postcode" });
    return order;
  });
  const everywhere = () => {
    const app = new Hono();
    app.use(idempotent());
    app.use("*", valid);
    return app.post("/orders", take);
  };
  const mounted = () => {
    const part = new Hono().post("/orders", idempotent(), valid, take);
    part.onError((error) =>
      error instanceof HTTPException ? error.getResponse() : new Response(null, { status: 500 }),
    );
    return new Hono().route("/", part);
  };

  it.each<[string, () => Pick<Hono, "request">]>([
    ["a validator after idempotency()", () => new Hono().post("/orders", idempotent(), valid, take)],
    ["a validator before idempotency()", () => new Hono().post("/orders", valid, idempotent(), take)],
    ["a validator that throws", () => new Hono().post("/orders", idempotent(), throwing, take)],
    ["a validator for all routes", everywhere],
    ["a mounted app with its own onError", mounted],
  ])("accepts a corrected request with the same key after validation fails, with %s", async (_, create) => {
    const app = create();
    const headers = headersForAnn();
    const send = async (postcode: string) =>
      (await app.request("/orders", { method: "POST", headers, body: JSON.stringify({ postcode }) })).status;
    expect([await send("1011"), await send("10115"), await send("10115"), await send("10117")]).toEqual([
      expect.toSatisfy((status) => status === 400 || status === 422),
      201,
      201,
      422,
    ]);
  });

  it("replays a 400 from the handler itself, which may have had side effects", async () => {
    let runs = 0;
    const part = new Hono().post("/orders", idempotent(), (c) => c.json({ run: ++runs }, 400));
    part.onError((_, c) => c.text("", 500));
    const app = new Hono().route("/", part).all("*", (c) => c.text("a later route", 404));
    const headers = headersForAnn();
    const send = async () => (await app.request("/orders", { method: "POST", headers })).json();
    expect([await send(), await send()]).toEqual([{ run: 1 }, { run: 1 }]);
  });

  it.each([
    ["POST", "/orders/7", "ALL", "*"],
    ["POST", "/orders/7", "POST", "*"],
    ["POST", "/orders/7", "ALL", "/orders/7"],
    ["POST", "/orders/7", "POST", "/orders/:id"],
    ["POST", "/orders/:id", "POST", "/orders/:id/*"],
    ["POST", "/orders/:id{[0-9]+}", "POST", "/orders/:name"],
    ["ALL", "/orders/*", "POST", "*"],
  ])(
    "replays a 402 from a handler that declares next (route %s %s, followed by %s %s)",
    async (method, path, ...later) => {
      let runs = 0;
      const app = new Hono().on(method, path, idempotent(), (c, _next) => c.json({ run: ++runs }, 402));
      app.on(later[0], later[1], (c) => c.text("a later route", 404));
      const headers = headersForAnn();
      const send = async () => (await app.request("/orders/7", { method: "POST", headers })).json();
      expect([await send(), await send()]).toEqual([{ run: 1 }, { run: 1 }]);
    },
  );

  const declined = () => Response.json({ declined: true }, { status: 402 });
  it.each<[string, Handler]>([
    ["has no parameters", declined],
    ["has one parameter", (_c) => declined()],
    ["declares next", (_c, _next) => declined()],
    ["declares next and throws a 402", (_c, _next) => Promise.reject(new HTTPException(402))],
    [
      "declares next and throws an error that onError turns into a 409",
      (_c, _next) => Promise.reject(new Error("half done")),
    ],
  ])("replays the response of a handler that shadows a later route and %s", async (_, respond) => {
    const charge = vi.fn();
    // A proxy preserves the function's parameter count.
    const handler = new Proxy(respond, {
      apply(target, _this, args) {
        charge();
        return Reflect.apply(target, undefined, args);
      },
    });
    for (const laterPath of ["/orders/new", "/orders/:id"]) {
      const routes = () =>
        new Hono()
          .onError((error, c) =>
            error instanceof HTTPException ? error.getResponse() : c.text("sorry", 409),
          )
          .post("/orders/:id", idempotent(), handler)
          .post(laterPath, take);
      for (const app of [routes(), new Hono().route("/", routes())]) {
        charge.mockClear();
        const headers = headersForAnn();
        const send = () => app.request("/orders/new", { method: "POST", headers });
        const [first, again] = [await send(), await send()];
        expect([again.status, again.headers.get("idempotent-replayed")]).toEqual([first.status, "true"]);
        expect(charge).toHaveBeenCalledOnce();
      }
    }
  });

  it.each([
    [400, 201],
    [404, 422],
    [401, 201],
    [429, 201],
  ] as const)(
    "treats a %i from other middleware like a handler's, so a changed request with the same key gets %i",
    async (status, then) => {
      const check: MiddlewareHandler = async (c, next) =>
        (await c.req.text()) === "bad" ? c.text("refused", status) : next();
      const app = new Hono().post("/orders", idempotent(), check, take);
      const headers = headersForAnn();
      const send = async (body: string) =>
        (await app.request("/orders", { method: "POST", headers, body })).status;
      expect([await send("bad"), await send("good")]).toEqual([status, then]);
    },
  );
});
