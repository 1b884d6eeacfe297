import { Hono, type MiddlewareHandler } from "hono";
import { describe, expect, it } from "vitest";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { byToken, headersForAnn, serveApp } from "./payment-app.ts";

/** Middleware that always runs the handler. */
const guard = idempotency({
  scope: byToken,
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
      scope: byToken,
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
