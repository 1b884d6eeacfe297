import { brotliCompressSync } from "node:zlib";
import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { HTTPException } from "hono/http-exception";
import { stream, streamText } from "hono/streaming";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn } from "./payment-app.ts";

// Tests handlers that finish after the client has received a 504.

const PATIENCE = { timeout: 15_000, interval: 250 };
const PLACES = ["the app", "a mounted app", "an app that is mounted twice"] as const;

function onError(error: Error, c: Context): Response {
  if (error instanceof HTTPException) return error.getResponse();
  return error instanceof RangeError ? c.body(new Uint8Array([1]), 500) : c.text("sorry", 500);
}

function createApp(place: (typeof PLACES)[number], steps: unknown[], inFront?: MiddlewareHandler): Hono {
  const app = new Hono().onError(onError);
  if (inFront) app.use(inFront);
  if (place === "the app") return app.post("/pay", ...(steps as [Handler]));
  const mount = (inner: Hono) => new Hono().onError(onError).route("/", inner);
  const routes = new Hono().onError(onError).post("/pay", ...(steps as [Handler]));
  return app.route("/", place === "a mounted app" ? routes : mount(routes));
}

const brotli: MiddlewareHandler = async (c, next) => {
  await next();
  // Leave replays uncompressed so the test sees what was stored.
  if (c.res.status !== 504) return;
  const plain = await c.res.arrayBuffer();
  c.res = c.body(new Uint8Array(brotliCompressSync(plain)), 504);
  c.header("content-encoding", "br");
};

function withHeaders(c: Context): Response {
  c.header("content-type", "application/zip");
  c.header("content-encoding", "br");
  return c.body("paid", 201);
}

function fail(): never {
  throw new Error("broken");
}

onEveryEngine("Hono middleware when the handler responds after a timeout", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });

  describe.each(PLACES)("with the route in %s", (place) => {
    it.each<[string, (c: Context) => Response | Promise<Response>]>([
      ["c.json()", (c) => c.json("paid", 201)],
      // Hono's types reject this, but JavaScript apps do it.
      ["c.json() with a 204", (c) => c.json(undefined, 204 as 200)],
      ["c.body() without a content type", (c) => c.body(new TextEncoder().encode("paid"), 201)],
      ["c.html() with a promise", (c) => c.html(Promise.resolve("paid"))],
      ["c.header() and c.body()", withHeaders],
      [
        "new Response()",
        () => new Response("paid", { status: 201, headers: { "content-type": "text/csv" } }),
      ],
      ["a thrown error", fail],
      [
        "a thrown error that onError handles without a content type",
        () => Promise.reject(new RangeError("too much")),
      ],
    ])(
      "replays the same response that the handler would send without the timeout: %s",
      async (_, respond) => {
        const timedOut = gate();
        async function handler(c: Context): Promise<Response> {
          c.status(202);
          c.header("content-language", "de");
          await timedOut.opened;
          return respond(c);
        }
        const guard = idempotency({ store: store(), timeoutMs: 50, waitMs: 10_000 });
        const app = createApp(place, [guard, handler], brotli);
        const request = { method: "POST", headers: headersForAnn() };
        const { status, headers } = await app.request("/pay", request);
        expect([status, headers.get("content-type"), headers.get("content-encoding")]).toEqual([
          504,
          "application/problem+json",
          "br",
        ]);
        timedOut.open();
        const retried = await app.request("/pay", request);
        const plain = await createApp(place, [handler]).request("/pay", request);
        expect(await describeResponse(retried)).toEqual(await describeResponse(plain));
      },
    );

    it.each(["in front", "between"])(
      "replays the late response when idempotency() wraps lockRoute (timeout position: %s)",
      async (where) => {
        const [begun, timedOut] = [gate(), gate()];
        const pay = vi.fn(async (c: Context) => {
          begun.open();
          await timedOut.opened;
          return c.json("paid", 201);
        });
        const timeUp = () => begun.opened.then(() => Promise.reject(new HTTPException(504)));
        const limit: MiddlewareHandler = (c, next) =>
          c.req.header("x-retry") ? next() : Promise.race([next(), timeUp()]);
        const guard = idempotency({ store: store(), waitMs: 10_000 });
        const lock = lockRoute(fixture.name(), { store: store() });
        const app = createApp(place, [...(where === "between" ? [guard, limit] : [limit, guard]), lock, pay]);
        const headers = headersForAnn();
        expect((await app.request("/pay", { method: "POST", headers })).status).toBe(504);
        timedOut.open();
        const retried = await app.request("/pay", {
          method: "POST",
          headers: { ...headers, "x-retry": "1" },
        });
        expect([retried.status, await retried.json()]).toEqual([201, "paid"]);
        expect(pay).toHaveBeenCalledOnce();
      },
    );

    it.each<[string, (c: Context, body: ReadableStream) => Response]>([
      ["new Response()", (_, body) => new Response(body)],
      ["c.body()", (c, body) => c.body(body)],
    ])("holds the lockRoute lock until a late stream created with %s ends", async (_, respond) => {
      const [timedOut, read, finish] = [gate(), gate(), gate()];
      async function pull(body: ReadableStreamDefaultController): Promise<void> {
        read.open();
        await finish.opened;
        body.close();
      }
      const app = createApp(place, [
        lockRoute(fixture.name(), { store: store(), timeoutMs: 50 }),
        async (c: Context) => {
          await timedOut.opened;
          return respond(c, new ReadableStream({ pull }, { highWaterMark: 0 }));
        },
      ]);
      const send = async () => (await app.request("/pay", { method: "POST" })).status;
      expect(await send()).toBe(504);
      timedOut.open();
      await read.opened;
      expect(await send()).toBe(409);
      finish.open();
      await vi.waitFor(async () => expect(await send()).toBe(200), PATIENCE);
    });
  });

  it.each<[string | null, (c: Context) => Response]>([
    [null, (c) => c.json("paid", 201)],
    ["/paid", (c) => c.redirect("/paid")],
  ])(
    "replays the handler's Location header (%s) instead of the redirect from onError",
    async (location, respond) => {
      const timedOut = gate();
      const guard = idempotency({ store: store(), timeoutMs: 50, waitMs: 10_000 });
      const app = new Hono().onError((_, c) => c.redirect("/sorry"));
      app.post("/pay", guard, (c) => timedOut.opened.then(() => respond(c)));
      const request = { method: "POST", headers: headersForAnn() };
      expect((await app.request("/pay", request)).headers.get("location")).toBe("/sorry");
      timedOut.open();
      expect((await app.request("/pay", request)).headers.get("location")).toBe(location);
    },
  );

  it("replays the late response if a later middleware throws a TimeoutError that onError turns into a 504", async () => {
    const [begun, timedOut] = [gate(), gate()];
    const timeUp = () =>
      begun.opened.then(() => Promise.reject(new DOMException("Too slow", "TimeoutError")));
    const limit: MiddlewareHandler = (_, next) => Promise.race([next(), timeUp()]);
    const app = new Hono().onError((error, c) => c.text("sorry", error.name === "TimeoutError" ? 504 : 500));
    app.post("/pay", idempotency({ store: store(), waitMs: 10_000 }), limit, async (c) => {
      begun.open();
      await timedOut.opened;
      return c.json("paid", 201);
    });
    const request = { method: "POST", headers: headersForAnn() };
    expect((await app.request("/pay", request)).status).toBe(504);
    timedOut.open();
    const retried = await app.request("/pay", request);
    expect([retried.status, await retried.json()]).toEqual([201, "paid"]);
  });

  it.each([
    ["streamText", streamText],
    ["stream", stream],
  ])("lets a late %s() finish writing, and returns answer-not-kept to a retry", async (_, respond) => {
    const timedOut = gate();
    const guard = idempotency({ store: store(), timeoutMs: 50, waitMs: 10_000 });
    let parts = 0;
    async function handler(c: Context): Promise<Response> {
      await timedOut.opened;
      return respond(c, async (body) => {
        for (; parts < 10; parts++) await body.write("x".repeat(40_000));
      });
    }
    const app = createApp("the app", [guard, handler]);
    const request = { method: "POST", headers: headersForAnn() };
    expect((await app.request("/pay", request)).status).toBe(504);
    timedOut.open();
    expect(await (await app.request("/pay", request)).json()).toMatchObject({
      code: "answer-not-kept",
      detail: expect.stringContaining("may or may not have taken effect"),
    });
    expect(parts).toBe(10);
  });

  it.each(["in front", "behind"])(
    "holds the lock until a late stream ends (position of idempotency() relative to lockRoute: %s)",
    async (where) => {
      const [timedOut, written, finish] = [gate(), gate(), gate()];
      const name = fixture.name();
      const steps = [idempotency({ store: store(), timeoutMs: 50 }), lockRoute(name, { store: store() })];
      async function handler(c: Context): Promise<Response> {
        await timedOut.opened;
        return streamText(c, async (body) => {
          for (let part = 0; part < 10; part++) await body.write("word");
          written.open();
          await finish.opened;
        });
      }
      const app = createApp("the app", [...(where === "behind" ? steps.reverse() : steps), handler]);
      const other = createApp("the app", [lockRoute(name, { store: store(), waitMs: 200 }), fail]);
      const sendToOther = async () => (await other.request("/pay", { method: "POST" })).status;
      expect((await app.request("/pay", { method: "POST", headers: headersForAnn() })).status).toBe(504);
      timedOut.open();
      await written.opened;
      expect(await sendToOther()).toBe(409);
      finish.open();
      await vi.waitFor(async () => expect(await sendToOther()).toBe(500), PATIENCE);
    },
  );

  describe("with a streamed response", () => {
    /** Whether a request to another route finds the lock held for a while. */
    async function isHeld(name: string): Promise<boolean> {
      const other = createApp("the app", [lockRoute(name, { store: store(), waitMs: 200 }), fail]);
      return (await other.request("/pay", { method: "POST" })).status === 409;
    }

    it("keeps holding the lockRoute lock when idempotency()'s lockAtMostForMs cancels the stream", async () => {
      const [timedOut, aborted] = [gate(), gate()];
      const name = fixture.name();
      async function handler(c: Context): Promise<Response> {
        await timedOut.opened;
        return streamText(c, (body) => new Promise(() => body.onAbort(aborted.open)));
      }
      const guard = idempotency({ store: store(), lockAtMostForMs: 2000 });
      const lock = lockRoute(name, { store: store(), timeoutMs: 50, maxHoldMs: 20_000 });
      const app = createApp("the app", [guard, lock, handler]);
      expect((await app.request("/pay", { method: "POST", headers: headersForAnn() })).status).toBe(504);
      timedOut.open();
      await aborted.opened;
      expect(await isHeld(name)).toBe(true);
    });

    it.each(["idempotency", "lockRoute", "a timeout in front", "a timeout in front of lockRoute alone"])(
      "holds the lock until the stream ends if a 504 is sent while it's being buffered (504 from %s)",
      async (by) => {
        const [begun, timedOut, written, finish] = [gate(), gate(), gate(), gate()];
        const name = fixture.name();
        const limitOf = (middleware: string) => (by === middleware ? { timeoutMs: 1000 } : {});
        const timeUp = () => begun.opened.then(() => Promise.reject(new HTTPException(504)));
        const limit: MiddlewareHandler = (_, next) => Promise.race([next(), timeUp()]);
        const handler = (c: Context) =>
          stream(c, async (body) => {
            await body.write("first");
            await body.write("second");
            begun.open();
            await timedOut.opened;
            for (let part = 0; part < 10; part++) await body.write("x".repeat(40_000));
            written.open();
            await finish.opened;
          });
        const app = createApp("the app", [
          ...(by.includes("in front") ? [limit] : []),
          lockRoute(name, { store: store(), ...limitOf("lockRoute") }),
          ...(by.includes("alone") ? [] : [idempotency({ store: store(), ...limitOf("idempotency") })]),
          handler,
        ]);
        expect((await app.request("/pay", { method: "POST", headers: headersForAnn() })).status).toBe(504);
        expect(await isHeld(name)).toBe(true);
        timedOut.open();
        await written.opened;
        expect(await isHeld(name)).toBe(true);
        finish.open();
        await vi.waitFor(async () => expect(await isHeld(name)).toBe(false), PATIENCE);
      },
    );
  });

  /** A timeout that returns its response, which then looks like it came from a step in the chain. */
  const racing =
    (begun: Promise<void>): MiddlewareHandler =>
    (_, next) =>
      Promise.race([next(), begun.then(() => new Response(null, { status: 408 }))]);

  it.each(["in front", "behind"])(
    "doesn't rerun a handler inside every() after a timeout's 408 (timeout position: %s)",
    async (where) => {
      const [begun, timedOut] = [gate(), gate()];
      const pay = vi.fn(async (c: Context) => {
        begun.open();
        await timedOut.opened;
        return c.json("paid", 201);
      });
      const guard = idempotency({ store: store(), waitMs: 10_000 });
      // Only the first request times out.
      const limit: MiddlewareHandler = (c, next) =>
        c.req.header("x-retry") ? next() : racing(begun.opened)(c, next);
      const app = createApp("the app", [
        ...(where === "behind" ? [guard, limit] : [limit, guard]),
        every(pay),
      ]);
      const headers = headersForAnn();
      expect((await app.request("/pay", { method: "POST", headers })).status).toBe(408);
      timedOut.open();
      await app.request("/pay", { method: "POST", headers: { ...headers, "x-retry": "1" } });
      expect(pay).toHaveBeenCalledOnce();
    },
  );

  it("keeps holding the lock if lockRoute is inside every() and can't observe the late response", async () => {
    const [timedOut, responded] = [gate(), gate()];
    const name = fixture.name();
    const handler: MiddlewareHandler = async () => {
      await timedOut.opened;
      responded.open();
      return new Response(new ReadableStream());
    };
    const lock = lockRoute(name, { store: store(), timeoutMs: 50, maxHoldMs: 20_000 });
    const app = createApp("the app", [every(lock, handler)]);
    expect((await app.request("/pay", { method: "POST" })).status).toBe(504);
    timedOut.open();
    await responded.opened;
    const other = createApp("the app", [lockRoute(name, { store: store(), waitMs: 500 }), fail]);
    expect((await other.request("/pay", { method: "POST" })).status).toBe(409);
  });
});

async function describeResponse(response: Response): Promise<unknown[]> {
  const headers = ["type", "encoding", "language"].map((name) => response.headers.get(`content-${name}`));
  return [response.status, ...headers, await response.text()];
}
