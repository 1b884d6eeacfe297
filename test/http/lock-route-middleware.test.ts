import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { compress } from "hono/compress";
import { HTTPException } from "hono/http-exception";
import { stream, streamText } from "hono/streaming";
import { timeout } from "hono/timeout";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { byToken, callerOf } from "./payment-app.ts";

// `lockRoute` wraps its handler, so no middleware can release the lock while the handler or its stream is running.

const handwrittenTimeout: MiddlewareHandler = (_, next) =>
  Promise.race([next(), sleep(1000).then(() => new Response("too slow", { status: 408 }))]);
const slowAudit: MiddlewareHandler = (_, next) => next().finally(() => sleep(2000));

it.each([[[]], [[{ store: memoryStore() }]]])(
  "lockRoute throws with its usage if it has no handler (%#)",
  (options) => {
    const create = lockRoute as (...args: unknown[]) => unknown;
    expect(() => create("invoice", ...options)).toThrow(
      expect.objectContaining({
        code: "invalid-argument",
        message: expect.stringMatching(
          /lockRoute\(name, options, handler\).*loads, saves, and transactions into the handler/,
        ),
      }),
    );
    expect(() => create("invoice", ...options, () => new Response())).not.toThrow();
  },
);

onEveryEngine("lockRoute after other middleware", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });
  const guard = (options = {}) =>
    idempotency({ store: store(), scope: byToken, ...options }) as MiddlewareHandler;

  function createRoute(
    middleware: MiddlewareHandler[],
    handler: (c: Context) => Response | Promise<Response>,
    options = {},
  ) {
    const [name, { locks }] = [fixture.name(), fixture.client()];
    const routes = new Hono().onError((error, c) =>
      c.text("sorry", error instanceof HTTPException ? error.status : 500),
    );
    routes.post(
      "/pay",
      ...([...middleware, lockRoute(name, { store: store(), ...options }, handler)] as unknown as [Handler]),
    );
    const app = new Hono().route("/", routes);
    /** Whether the lock stays held for long enough that any release would have arrived. */
    const isHeld = () => locks.request(name, { waitMs: 3000 }, () => false).catch(() => true);
    return { app, name, isHeld, send: callerOf(app.fetch) };
  }

  describe.each<[string, () => MiddlewareHandler[], object?]>([
    ["its own timeoutMs", () => [], { timeoutMs: 1000 }],
    ["timeout()", () => [timeout(1000)]],
    ["a handwritten timeout", () => [handwrittenTimeout]],
    ["a handwritten timeout inside every()", () => [every(handwrittenTimeout, slowAudit)]],
    ["a handwritten timeout before idempotency()", () => [handwrittenTimeout, guard()]],
    ["a handwritten timeout after idempotency()", () => [guard(), handwrittenTimeout]],
    ["idempotency()'s timeoutMs", () => [guard({ timeoutMs: 1000 })]],
    ["idempotency()'s lockAtMostForMs", () => [guard({ lockAtMostForMs: 1000 })]],
  ])("if the request is ended by %s", (_, createMiddleware, options) => {
    it.each([
      ["stream()", stream],
      ["streamText()", streamText],
    ])("holds the lock until the handler and its late %s finish", async (_, respond) => {
      const [timedOut, finish, onWritten] = [gate(), gate(), vi.fn()];
      const { send, isHeld } = createRoute(
        createMiddleware(),
        async (c) => {
          await timedOut.opened;
          return respond(c, async (body) => {
            // This exceeds the stream's buffers, so it blocks unless the body is read.
            for (let part = 0; part < 50; part++) await body.write("x".repeat(40_000));
            onWritten();
            await finish.opened;
          });
        },
        options,
      );
      expect(await send()).toMatch(/^(408|503|504) /);
      expect(await isHeld()).toBe(true);
      timedOut.open();
      await vi.waitFor(() => expect(onWritten).toHaveBeenCalled(), 5000);
      expect(await isHeld()).toBe(true);
      finish.open();
      expect(await isHeld()).toBe(false);
    });
  });

  const replace: MiddlewareHandler = async (c, next) => {
    await next();
    c.res = new Response("other");
  };
  const fail: MiddlewareHandler = (_, next) => next().then(() => Promise.reject(new HTTPException(502)));

  it.each<[string, () => MiddlewareHandler[]]>([
    ["a handwritten timeout fires during slow middleware", () => [handwrittenTimeout, slowAudit]],
    ["that happens around idempotency()", () => [handwrittenTimeout, guard(), slowAudit]],
    ["middleware replaces the response", () => [replace]],
    ["middleware throws", () => [fail]],
  ])("holds the lock until a stream that has started ends, if %s", async (_, createMiddleware) => {
    const finish = gate();
    const { send, isHeld } = createRoute(createMiddleware(), (c) => stream(c, () => finish.opened));
    const first = send();
    await sleep(3000);
    expect(await isHeld()).toBe(true);
    finish.open();
    await first;
    expect(await isHeld()).toBe(false);
  });

  it("doesn't start the handler if a timeout responded while it waited for the lock", async () => {
    const pay = vi.fn((c: Context) => c.text("paid"));
    const { name, send, isHeld } = createRoute([handwrittenTimeout], pay, { waitMs: 10_000 });
    const holder = await fixture.client().locks.acquire(name);
    expect(await send()).toBe("408 too slow");
    await holder.release();
    expect([await isHeld(), pay.mock.calls.length]).toEqual([false, 0]);
    expect(await send()).toBe("200 paid");
  });

  it("releases the lock with the response if compress() takes the body", async () => {
    const { app } = createRoute([compress()], (c) => c.text("x".repeat(5000)));
    for (let i = 0; i < 2; i++) {
      const response = await app.request("/pay", { method: "POST", headers: { "accept-encoding": "gzip" } });
      await response.arrayBuffer();
      expect([response.status, response.headers.get("content-encoding")]).toEqual([200, "gzip"]);
    }
  });

  it("sends the response if the handler assigns it to c.res and returns that", async () => {
    const { send, isHeld } = createRoute([], (c) => {
      c.res = Response.json("paid", { status: 201 });
      return c.res;
    });
    expect([await send(), await isHeld()]).toEqual(['201 "paid"', false]);
  });
});

onEveryEngine("lockRoute with a slow release", (fixture) => {
  /** Sends a request whose handler delays every later request to the store. */
  async function sendWithDelay(
    delayMs: number,
    respond: (c: Context, name: string) => Response | Promise<Response>,
    options = {},
  ) {
    const name = fixture.name();
    let currentDelayMs = 0;
    const { locks } = fixture.client({
      timeoutMs: 10_000,
      fetch: (...request) => sleep(currentDelayMs).then(() => fetch(...request)),
    });
    const app = new Hono().onError((error, c) =>
      error instanceof HTTPException ? error.getResponse() : c.text(error.message, 500),
    );
    app.post(
      "/pay",
      lockRoute(name, { locks, ...options }, async (c) => {
        try {
          return await respond(c, name);
        } finally {
          currentDelayMs = delayMs;
        }
      }),
    );
    const summary = await callerOf(app.fetch)();
    const isHeld = async () => (await fixture.client().locks.inspect(name)).held;
    return { summary, isHeld };
  }

  describe.each<[string, (c: Context) => Response | Promise<Response>, string]>([
    ["a short body", (c) => c.text("paid"), "200 paid"],
    ["no body", (c) => c.body(null, 204), "204 "],
    ["a stream", (c) => streamText(c, async (body) => void (await body.write("paid"))), "200 paid"],
    ["an error", () => Promise.reject(new Error("broken")), "500 broken"],
  ])("and %s", (_, respond, expected) => {
    it("waits for a release that takes 300 ms", async () => {
      const { summary, isHeld } = await sendWithDelay(300, respond);
      expect([summary, await isHeld()]).toEqual([expected, false]);
    });

    it("responds first if the release takes 3 seconds, and still releases the lock", async () => {
      const { summary, isHeld } = await sendWithDelay(3000, respond);
      expect([summary, await isHeld()]).toEqual([expected, true]);
      await expect.poll(isHeld, { timeout: 10_000 }).toBe(false);
    });
  });

  it("returns 503 if the handler outlasted maxHoldMs", async () => {
    const { summary } = await sendWithDelay(3000, (c) => sleep(1500).then(() => c.body(null, 204)), {
      maxHoldMs: 1000,
    });
    expect(summary).toBe("503 lost");
  });

  it("returns 503 if the lease is already known to be lost", async () => {
    const { summary } = await sendWithDelay(3000, async (c, name) => {
      await fixture.client().locks.forceRelease(name);
      await c.var.lease.extend().catch(() => {});
      return c.body(null, 204);
    });
    expect(summary).toBe("503 lost");
  });
});
