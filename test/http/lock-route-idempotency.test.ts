import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { cors } from "hono/cors";
import { HTTPException } from "hono/http-exception";
import { timeout } from "hono/timeout";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute, type Refusal } from "../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../packages/sdk/http/index.ts";
import { gate } from "../support/event-order.ts";
import { disconnect, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { callerOf, headersForAnn, type Route, summarizeError } from "./payment-app.ts";

// `lockRoute` frees a request's idempotency key if its handler never starts, and at no other time.

/** An app that sends every error as a 400, with only its code. */
const appWithOnError = () => new Hono().onError((error, c) => c.text((error as Refusal).code, 400));

onEveryEngine("the idempotency key of a request to lockRoute", (fixture) => {
  const options = () => ({
    store: restStore({ url: fixture.gateway.url, token: TOKEN }),
    scope: () => "ann",
  });
  const guard = () => idempotency(options()) as MiddlewareHandler;

  function createLockedHandler(
    work: (c: Context) => Response | Promise<Response> = (c) => c.text("paid", 201),
    waitMs = 0,
  ) {
    const [name, { locks, network }, pay] = [fixture.name(), fixture.client(), vi.fn(work)];
    return { name, network, pay, handler: lockRoute(name, { locks, waitMs }, pay) as Handler };
  }

  it("stays used if one locked handler finishes before another is refused", async () => {
    const [first, second] = [createLockedHandler(), createLockedHandler()];
    const app = new Hono().post("/pay", guard(), async (c, next) => {
      await first.handler(c, next);
      return second.handler(c, next);
    });
    await using _holder = await fixture.client().locks.acquire(second.name);
    const send = callerOf(app.fetch);
    expect([await send(), await send()]).toEqual(["409 held", "409 held (replayed)"]);
    expect(first.pay).toHaveBeenCalledOnce();
  });

  it("stays in progress while the handler outlives lockRoute's timeoutMs", async () => {
    const mayFinish = gate();
    const { locks } = fixture.client();
    const pay = lockRoute(fixture.name(), { locks, timeoutMs: 50 }, (c) =>
      mayFinish.opened.then(() => c.text("paid")),
    );
    const send = callerOf(new Hono().post("/pay", guard(), pay).fetch);
    expect([await send(), await send()]).toEqual(["504 timeout", "409 in-progress"]);
    mayFinish.open();
    await expect.poll(send, { timeout: 5000 }).toBe("409 answer-not-kept");
  });

  it("isn't needed for HEAD, whose response middleware can still edit", async () => {
    const app = new Hono()
      .use(async (c, next) => {
        await next();
        c.res = new Response(c.res.body, c.res);
      })
      .get("/pay", guard(), createLockedHandler().handler);
    expect((await app.request("/pay", { method: "HEAD" })).status).toBe(201);
  });

  it("stays used if a handler that outlived a timeout is refused a second lock", async () => {
    const [timedOut, inner] = [gate(), createLockedHandler()];
    const outer = createLockedHandler((c) => timedOut.opened.then(() => inner.handler(c, async () => {})));
    const limit: MiddlewareHandler = async (c, next) => {
      void next();
      await vi.waitFor(() => expect(outer.pay).toHaveBeenCalled());
      return c.text("too slow", 503);
    };
    await using _holder = await fixture.client().locks.acquire(inner.name);
    const send = callerOf(new Hono().post("/pay", guard(), limit, outer.handler).fetch);
    expect(await send().finally(timedOut.open)).toBe("503 too slow");
    await expect.poll(send, { timeout: 5000 }).toBe("503 too slow (replayed)");
    expect(outer.pay).toHaveBeenCalledOnce();
  });

  it("stays used if the handler throws a 408 that `remember` keeps", async () => {
    const { pay, handler } = createLockedHandler(() => Promise.reject(new HTTPException(408)));
    const keepBelow500 = idempotency({ ...options(), remember: ({ status }) => status < 500 });
    const send = callerOf(new Hono().post("/pay", keepBelow500, handler).fetch);
    await send();
    expect([await send(), pay.mock.calls.length]).toEqual(["409 answer-not-kept", 1]);
  });

  describe.each<[string, (app: Hono, handler: Handler) => Route]>([
    ["after idempotency()", (app, handler) => app.post("/pay", guard(), handler).fetch],
    ["inside every()", (app, handler) => app.post("/pay", every(guard(), handler)).fetch],
    [
      "in a mounted app",
      (app, handler) => new Hono().use(guard()).route("/", app.post("/pay", handler)).fetch,
    ],
    ["in a wrapped app", (app, handler) => idempotent(app.post("/pay", handler).fetch as Route, options())],
  ])("%s", (_, createRoute) => {
    describe.each([
      ["the default onError", () => new Hono(), (summary: string) => summary],
      ["a custom onError", appWithOnError, (summary: string) => summary.replace(/\d+/, "400")],
    ])("with %s", (_, createApp, asSent) => {
      it("is freed if the lock is held", async () => {
        const { name, handler } = createLockedHandler();
        const send = callerOf(createRoute(createApp(), handler));
        const holder = await fixture.client().locks.acquire(name);
        expect(await send()).toBe(asSent("409 held"));
        await holder.release();
        expect([await send(), await send()]).toEqual(["201 paid", "201 paid (replayed)"]);
      });

      it("is freed if the lock's store is unreachable", async () => {
        const { network, handler } = createLockedHandler();
        const send = callerOf(createRoute(createApp(), handler));
        disconnect(network);
        expect(await send()).toBe(asSent("503 unavailable"));
        network.clear();
        expect([await send(), await send()]).toEqual(["201 paid", "201 paid (replayed)"]);
      });

      it.each([
        ["the handler finds out", true, 201],
        ["only the release reveals it", false, 201],
        ["only the release reveals it, after a response without a body", false, 204],
      ] as const)("stays used if the lease is lost and %s", async (_, extendsLease, status) => {
        const { name, pay, handler } = createLockedHandler(async (c) => {
          await fixture.client().locks.forceRelease(name);
          if (extendsLease) await c.var.lease.extend();
          return new Response(status === 204 ? null : "paid", { status });
        });
        const send = callerOf(createRoute(createApp(), handler));
        expect([await send(), await send()]).toEqual([
          asSent("503 lost"),
          expect.stringMatching(/^\d+ answer-not-kept$/),
        ]);
        expect(pay).toHaveBeenCalledOnce();
      });
    });

    it("stays used if the lease is lost during a stream", async () => {
      const { readable, writable } = new TransformStream();
      const { name, pay, handler } = createLockedHandler(() => new Response(readable));
      const route = createRoute(new Hono(), handler);
      const send = () =>
        route(new Request("http://app/pay", { method: "POST", headers: headersForAnn(name) }));
      const first = await send();
      await fixture.client().locks.forceRelease(name);
      await writable.close();
      await expect(first.text()).rejects.toMatchObject({ code: "lost" });
      await expect
        .poll(async () => summarizeError(await send()), { timeout: 5000 })
        .toBe("409 answer-not-kept");
      expect(pay).toHaveBeenCalledOnce();
    });

    it("is freed if the client disconnects while it waits for the lock", async () => {
      const [{ name, handler }, { locks }, client] = [
        createLockedHandler(undefined, 5000),
        fixture.client(),
        new AbortController(),
      ];
      const send = callerOf(createRoute(new Hono(), handler));
      const holder = await locks.acquire(name);
      const first = send({ signal: client.signal });
      await vi.waitFor(async () => expect(await locks.inspect(name)).toMatchObject({ waiting: 1 }));
      client.abort();
      expect(await first).toBe("499 ");
      await holder.release();
      expect(await send()).toBe("201 paid");
    });

    it("is freed if the second of two nested locks is held", async () => {
      const { name, handler } = createLockedHandler();
      const outer = createLockedHandler((c) => handler(c, async () => {}));
      const send = callerOf(createRoute(new Hono(), outer.handler));
      const holder = await fixture.client().locks.acquire(name);
      expect(await send()).toBe("409 held");
      await holder.release();
      expect(await send()).toBe("201 paid");
    });

    it("stays used if the handler fails because a lock of its own is held", async () => {
      const [ownName, { locks }] = [fixture.name(), fixture.client()];
      const { pay, handler } = createLockedHandler(() =>
        locks.request(ownName, { waitMs: 0 }, () => new Response()),
      );
      const send = callerOf(
        createRoute(
          new Hono().onError((_, c) => c.text("busy", 409)),
          handler,
        ),
      );
      await using _holder = await fixture.client().locks.acquire(ownName);
      expect(await send()).toBe("409 busy");
      await send();
      expect(pay).toHaveBeenCalledOnce();
    });

    it.each([201, 303] as const)(
      "stays used if the app catches the refusal and sends a %i",
      async (status) => {
        const { name, handler } = createLockedHandler();
        const payWithoutLock: Handler = (c, next) =>
          handler(c, next).catch(() => c.text("paid anyway", status));
        const send = callerOf(createRoute(new Hono(), payWithoutLock));
        await using _holder = await fixture.client().locks.acquire(name);
        expect([await send(), await send()]).toEqual([
          `${status} paid anyway`,
          `${status} paid anyway (replayed)`,
        ]);
      },
    );

    it("stays used after lockRoute's timeoutMs", async () => {
      const finish = gate();
      const pay = vi.fn((c: Context) => finish.opened.then(() => c.text("paid")));
      const handler = lockRoute(
        fixture.name(),
        { locks: fixture.client().locks, timeoutMs: 50 },
        pay,
      ) as Handler;
      const send = callerOf(createRoute(appWithOnError(), handler));
      expect(await send()).toBe("400 timeout");
      finish.open();
      expect([await send(), pay.mock.calls.length]).toEqual([
        expect.stringMatching(/^\d+ answer-not-kept$/),
        1,
      ]);
    });
  });

  it("is freed if onError turns the refusal into a 200 after idempotency()", async () => {
    const { name, handler } = createLockedHandler();
    const send = callerOf(new Hono().onError((_, c) => c.text("sorry")).post("/pay", guard(), handler).fetch);
    const holder = await fixture.client().locks.acquire(name);
    expect(await send()).toBe("200 sorry");
    await holder.release();
    expect(await send()).toBe("201 paid");
  });

  it("is freed if an earlier timeout() responds while the request waits for the lock", async () => {
    const { name, pay, handler } = createLockedHandler(undefined, 10_000);
    const patientGuard = idempotency({ ...options(), waitMs: 10_000 });
    const send = callerOf(new Hono().post("/pay", timeout(2000), patientGuard, handler).fetch);
    const holder = await fixture.client().locks.acquire(name);
    expect(await send()).toBe("504 Gateway Timeout");
    await holder.release();
    expect([await send(), pay.mock.calls.length]).toEqual(["201 paid", 1]);
  });

  it("stays used after a lost lease, whose 503 has the CORS headers but not the handler's", async () => {
    const { name, handler } = createLockedHandler(async (c) => {
      await fixture.client().locks.forceRelease(name);
      return c.json("paid", 201, { location: "/payments/1" });
    });
    const app = new Hono().post("/pay", cors(), guard(), handler);
    const request = { method: "POST", headers: headersForAnn() };
    const lost = await app.request("/pay", request);
    expect([lost.headers.get("access-control-allow-origin"), lost.headers.get("location")]).toEqual([
      "*",
      null,
    ]);
    expect(await summarizeError(lost)).toBe("503 lost, retry after 1 s");
    expect(await summarizeError(await app.request("/pay", request))).toBe("409 answer-not-kept");
  });
});
