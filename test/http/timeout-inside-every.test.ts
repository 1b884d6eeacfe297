import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { every, except } from "hono/combine";
import { HTTPException } from "hono/http-exception";
import { stream, streamText } from "hono/streaming";
import { timeout } from "hono/timeout";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn } from "./payment-app.ts";

// Tests middleware that calls `next` after a timeout in the same `every()` has responded.

type Layout = (
  ours: MiddlewareHandler,
  limit: MiddlewareHandler,
  slow: MiddlewareHandler,
) => MiddlewareHandler[];

const LAYOUTS: Record<string, Layout> = {
  "inside every()": (ours, limit, slow) => [every(ours, limit, slow)],
  "before every()": (ours, limit, slow) => [ours, every(limit, slow)],
  "before a nested every()": (ours, limit, slow) => [every(ours, every(limit, slow))],
};

const throwAfterTimeout = (status: 408 | 504) => timeout(500, () => new HTTPException(status));
const return408AfterTimeout: MiddlewareHandler = (_, next) =>
  Promise.race([
    next(),
    new Promise<Response>((resolve) => setTimeout(resolve, 500, new Response(null, { status: 408 }))),
  ]);

/** Sends a request whose slow middleware continues only after the response, and then retries it. */
async function timeOutThenRetry(
  createSteps: (slow: MiddlewareHandler) => MiddlewareHandler[],
  isMounted = false,
) {
  const [responded, continued] = [gate(), gate()];
  const slow: MiddlewareHandler = (_, next) => responded.opened.then(next).finally(continued.open);
  const pay = vi.fn((c: Context) => c.text("paid"));
  const routes = new Hono().onError((error) => (error as HTTPException).getResponse());
  routes.post("/pay", ...([...createSteps(slow), pay] as unknown as [Handler]));
  const app = isMounted ? new Hono().route("/", routes) : routes;
  const request = { method: "POST", headers: headersForAnn() };
  const first = await app.request("/pay", request);
  responded.open();
  await continued.opened;
  const lateRuns = pay.mock.calls.length;
  const retry = await app.request("/pay", request);
  return { first: first.status, lateRuns, retry: retry.status, runs: pay.mock.calls.length };
}

onEveryEngine("a timeout inside Hono's every()", (fixture) => {
  const options = () => ({ store: restStore({ url: fixture.gateway.url, token: TOKEN }), waitMs: 5000 });
  const lock = () => lockRoute(fixture.name(), options()) as MiddlewareHandler;
  const guard = () => idempotency(options()) as MiddlewareHandler;
  const ONLY_RETRY_RUNS = { first: 408, lateRuns: 0, retry: 200, runs: 1 };

  describe.each(Object.entries(LAYOUTS))("with our middleware %s", (_, layout) => {
    describe.each([
      ["throws", throwAfterTimeout(408), false],
      ["throws in a mounted app", throwAfterTimeout(408), true],
      ["returns a response", return408AfterTimeout, false],
    ])("if the timeout %s", (_, limit, isMounted) => {
      it.each([
        ["lock", lock],
        ["idempotency key", guard],
      ])("the handler doesn't start after its %s is released", async (_, create) => {
        expect(await timeOutThenRetry((slow) => layout(create(), limit, slow), isMounted)).toEqual(
          ONLY_RETRY_RUNS,
        );
      });
    });

    it("the handler still starts if its idempotency key wasn't released", async () => {
      const result = await timeOutThenRetry((slow) => layout(guard(), throwAfterTimeout(504), slow));
      expect(result).toMatchObject({ first: 504, lateRuns: 1, runs: 1 });
    });
  });

  it("the handler doesn't start after its lock is released, even if the app reports errors as 200", async () => {
    const always200: MiddlewareHandler = async (c, next) => {
      await next();
      c.res = new Response();
    };
    const result = await timeOutThenRetry((slow) => [always200, every(lock(), throwAfterTimeout(408), slow)]);
    expect(result).toEqual({ ...ONLY_RETRY_RUNS, first: 200 });
  });

  describe.each([
    ["every()", every],
    ["except()", (...steps: MiddlewareHandler[]) => except("/health", ...steps)],
  ])("with both of our middlewares inside %s", (_, combine) => {
    const timed = () => ({ ...options(), timeoutMs: 500 });
    it.each([
      ["idempotency", () => [lock(), idempotency(timed())]],
      ["lockRoute", () => [guard(), lockRoute(fixture.name(), timed())]],
    ])("the work finishes once and is replayed if the inner %s reaches its timeoutMs", async (_, create) => {
      const debit = vi.fn<MiddlewareHandler>((_, next) => next());
      const result = await timeOutThenRetry((slow) => [combine(...create(), debit, slow)]);
      expect(result).toEqual({ first: 504, lateRuns: 1, retry: 200, runs: 1 });
      expect(debit).toHaveBeenCalledOnce();
    });

    it.each<[string, MiddlewareHandler]>([
      ["responds", async (c) => c.text("no credit", 402)],
      ["throws", () => Promise.reject(new HTTPException(402))],
    ])("the lock is held until late middleware %s, and then released", async (_, decline) => {
      const [name, responded] = [fixture.name(), gate()];
      const slow: MiddlewareHandler = (_, next) => responded.opened.then(next);
      const steps = combine(lockRoute(name, options()), idempotency(timed()), slow, decline);
      const app = new Hono().post("/pay", steps, (c) => c.text("paid"));
      const response = await app.request("/pay", { method: "POST", headers: headersForAnn() });
      expect(await response.json()).toMatchObject({ status: 504 });
      const { locks } = fixture.client();
      expect(await locks.tryAcquire(name)).toBeNull();
      responded.open();
      expect(await locks.request(name, { waitMs: 2000 }, () => "acquired")).toBe("acquired");
    });

    /** Steps that call `next` only after both middlewares have reached their `timeoutMs`. */
    function outlastBothTimeouts(name: string, limit: { maxHoldMs?: number } = {}): MiddlewareHandler[] {
      const bothTimedOut = gate();
      return [
        lockRoute(name, { ...timed(), ...limit }),
        (_, next) => next().finally(bothTimedOut.open),
        idempotency(timed()),
        (_, next) => bothTimedOut.opened.then(next),
      ];
    }

    // `idempotency` stops reading an unmarked stream at its size limit, so `lockRoute` can't see that one end.
    it.each([
      ["when a large streamText() ends", streamText, 300_000],
      ["by maxHoldMs for a large stream()", stream, 3000],
    ])("the lock is released %s if it starts after both have timed out", async (_, respond, maxHoldMs) => {
      const name = fixture.name();
      const app = new Hono().post("/pay", combine(...outlastBothTimeouts(name, { maxHoldMs })), (c) =>
        respond(c, async (body) => {
          for (let part = 0; part < 4; part++) await body.write("x".repeat(40_000));
        }),
      );
      const response = await app.request("/pay", { method: "POST", headers: headersForAnn() });
      expect(await response.json()).toMatchObject({ status: 504 });
      expect(await fixture.client().locks.request(name, { waitMs: 5000 }, () => "acquired")).toBe("acquired");
    });

    it("a middleware's response is replayed if it comes when both have timed out", async () => {
      const decline = vi.fn<MiddlewareHandler>(async (c) => c.text("no credit", 402));
      const steps = combine(...outlastBothTimeouts(fixture.name()), decline);
      const app = new Hono().post("/pay", steps, (c) => c.text("paid"));
      const request = { method: "POST", headers: headersForAnn() };
      expect(await (await app.request("/pay", request)).json()).toMatchObject({ status: 504 });
      expect(await (await app.request("/pay", request)).text()).toBe("no credit");
      expect(decline).toHaveBeenCalledOnce();
    });

    it("a middleware's changes to the response are replayed if both have timed out", async () => {
      const redact: MiddlewareHandler = async (c, next) => {
        await next();
        c.res = new Response("redacted");
      };
      const steps = combine(...outlastBothTimeouts(fixture.name()));
      const app = new Hono().post("/pay", steps, redact, (c) => c.text("card number"));
      const request = { method: "POST", headers: headersForAnn() };
      expect(await (await app.request("/pay", request)).json()).toMatchObject({ status: 504 });
      expect(await (await app.request("/pay", request)).text()).toBe("redacted");
    });

    it("the lock is released if a timeout between them fires after the handler has returned", async () => {
      const [name, responded] = [fixture.name(), gate()];
      const audit: MiddlewareHandler = (_, next) => next().then(() => responded.opened);
      const steps = combine(lockRoute(name, options()), return408AfterTimeout, guard(), audit);
      const app = new Hono().post("/pay", steps, (c) => c.text("paid"));
      const response = await app.request("/pay", { method: "POST", headers: headersForAnn() });
      expect(await response.text()).toBe("paid");
      responded.open();
      expect(await fixture.client().locks.request(name, { waitMs: 2000 }, () => "acquired")).toBe("acquired");
    });
  });

  it("a lock acquired after the idempotency key was released is freed for the retry", async () => {
    const result = await timeOutThenRetry((slow) => [every(guard(), throwAfterTimeout(408), slow, lock())]);
    expect(result).toEqual(ONLY_RETRY_RUNS);
  });

  it.each([
    [202, "inside"],
    [303, "inside"],
    [202, "without"],
    [408, "without"],
  ] as const)(
    "middleware can respond with %i %s every() and start the handler later",
    async (status, place) => {
      const result = await timeOutThenRetry((slow) => {
        const respondFirst: MiddlewareHandler = async (c, next) => {
          void slow(c, next);
          return c.body(null, status);
        };
        return [lock(), place === "inside" ? every(respondFirst) : respondFirst];
      });
      expect(result).toMatchObject({ first: status, lateRuns: 1 });
    },
  );
});
