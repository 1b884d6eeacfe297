import { type Context, type ErrorHandler, type Handler, Hono, type MiddlewareHandler } from "hono";
import { HTTPException } from "hono/http-exception";
import { describe, expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn } from "./payment-app.ts";

// `c.status()` persists for the whole request, so a timeout's status can leak into the handler's response.

const withStatus: ErrorHandler = (error, c) => {
  c.status(500);
  if (error instanceof HTTPException) c.status(error.status);
  return c.json("sorry");
};

function throwTimeout(): never {
  throw new HTTPException(408);
}

function returnTimeout(c: Context): Response {
  c.status(408);
  return c.json("sorry");
}

/** Only the first request times out. */
function timeoutAt(time: Promise<void>, answer: (c: Context) => Response): MiddlewareHandler {
  return (c, next) => (c.req.header("x-retry") ? next() : Promise.race([next(), time.then(() => answer(c))]));
}

onEveryEngine("Hono's idempotency() when a timeout sets c.status()", (fixture) => {
  const createGuard = (limit: { timeoutMs?: number } = {}) =>
    idempotency({ store: restStore({ url: fixture.gateway.url, token: TOKEN }), waitMs: 10_000, ...limit });

  describe.each(["the app", "a mounted app"])("with the route in %s", (place) => {
    function createCaller(steps: unknown[], onError = withStatus) {
      const routes = new Hono().onError(onError).post("/pay", ...(steps as [Handler]));
      const app = place === "the app" ? routes : new Hono().route("/", routes);
      const headers = headersForAnn();
      async function send(more = {}) {
        const response = await app.request("/pay", { method: "POST", headers: { ...headers, ...more } });
        return [response.status, await response.text()];
      }
      return { send, retry: () => send({ "x-retry": "1" }) };
    }

    function createPayment(respond: (c: Context) => Response = (c) => c.json("paid"), earlyStatus?: 402) {
      const [begun, finish] = [gate(), gate()];
      const pay = vi.fn(async (c: Context) => {
        if (earlyStatus) c.status(earlyStatus);
        begun.open();
        await finish.opened;
        return respond(c);
      });
      return { pay, begun: begun.opened, finish: finish.open };
    }

    it.each([
      ["thrown", "in front", throwTimeout],
      ["thrown", "behind", throwTimeout],
      ["returned", "in front", returnTimeout],
      ["returned", "behind", returnTimeout],
    ])(
      "replays the handler's 200 after a 408 is %s by a timeout middleware (position: %s)",
      async (_, where, answer) => {
        const { pay, begun, finish } = createPayment();
        const steps = [timeoutAt(begun, answer), createGuard()];
        const { send, retry } = createCaller([...(where === "behind" ? steps.reverse() : steps), pay]);
        expect(await send()).toEqual([408, '"sorry"']);
        finish();
        expect(await retry()).toEqual([200, '"paid"']);
        expect(pay).toHaveBeenCalledOnce();
      },
    );

    it.each([undefined, 402] as const)(
      "replays the handler's status instead of the 504 from timeoutMs (status set earlier: %s)",
      async (status) => {
        const { pay, finish } = createPayment(undefined, status);
        const { send, retry } = createCaller([createGuard({ timeoutMs: 50 }), pay]);
        expect(await send()).toEqual([504, '"sorry"']);
        finish();
        expect(await retry()).toEqual([status ?? 200, '"paid"']);
      },
    );

    it("replays the handler's 200 if a second timeout returns a 408 after the 504 from timeoutMs", async () => {
      const { pay, finish } = createPayment();
      const [secondTimeout, dropped] = [gate(), gate()];
      const observe: MiddlewareHandler = (_c, next) => next().then(dropped.open);
      const steps = [createGuard({ timeoutMs: 50 }), observe, timeoutAt(secondTimeout.opened, returnTimeout)];
      const { send, retry } = createCaller([...steps, pay]);
      expect(await send()).toEqual([504, '"sorry"']);
      secondTimeout.open();
      await dropped.opened;
      finish();
      expect(await retry()).toEqual([200, '"paid"']);
      expect(pay).toHaveBeenCalledOnce();
    });

    it.each(["in front", "timeoutMs"])(
      "replays the handler's 201 if the timeout fires in slow middleware after the handler (timeout: %s)",
      async (by) => {
        const [handled, logged] = [gate(), gate()];
        const audit: MiddlewareHandler = (_c, next) =>
          next()
            .then(handled.open)
            .then(() => logged.opened);
        const limited =
          by === "in front"
            ? [timeoutAt(handled.opened, throwTimeout), createGuard()]
            : [createGuard({ timeoutMs: 50 })];
        const { send, retry } = createCaller([...limited, audit, (c: Context) => c.json("paid", 201)]);
        expect(await send()).toEqual([by === "in front" ? 408 : 504, '"sorry"']);
        logged.open();
        expect(await retry()).toEqual([201, '"paid"']);
      },
    );

    it.each([
      [500, new Error("commit failed")],
      [403, new HTTPException(403)],
    ])("replays a %i if middleware rejects the handler's 201 after timeoutMs", async (status, error) => {
      const timedOut = gate();
      const commit: MiddlewareHandler = async (_c, next) => {
        await next();
        await timedOut.opened;
        throw error;
      };
      const pay = (c: Context) => c.json("paid", 201);
      const { send, retry } = createCaller([createGuard({ timeoutMs: 50 }), commit, pay]);
      expect(await send()).toEqual([504, '"sorry"']);
      timedOut.open();
      expect(await retry()).toEqual([status, '"sorry"']);
    });

    it.each(["in front", "behind"])(
      "replays the handler's 200 if the timeout fired while waiting for lockRoute (timeout position: %s)",
      async (where) => {
        const store = restStore({ url: fixture.gateway.url, token: TOKEN });
        const name = fixture.name();
        const lease = await createLocks({ store }).acquire(name);
        const waiting = gate();
        function chooseName(): string {
          waiting.open();
          return name;
        }
        const steps = [timeoutAt(waiting.opened, throwTimeout), createGuard()];
        if (where === "behind") steps.reverse();
        const pay = vi.fn((c: Context) => c.json("paid"));
        const { send, retry } = createCaller([
          ...steps,
          lockRoute(chooseName, { store, waitMs: 10_000 }),
          pay,
        ]);
        expect(await send()).toEqual([408, '"sorry"']);
        await lease.release();
        expect(await retry()).toEqual([200, '"paid"']);
        expect(pay).toHaveBeenCalledOnce();
      },
    );

    it("doesn't mistake a handler that sets c.error for a timeout, and keeps its 402", async () => {
      const lock = lockRoute(fixture.name(), {
        store: restStore({ url: fixture.gateway.url, token: TOKEN }),
      });
      const { send, retry } = createCaller([
        createGuard(),
        lock,
        (c: Context) => {
          c.error = new Error("for the log");
          return c.json("declined", 402);
        },
      ]);
      expect([await send(), await retry()]).toEqual([
        [402, '"declined"'],
        [402, '"declined"'],
      ]);
    });

    it("reruns the handler on retry if the handler itself returns 408 after the timeout", async () => {
      const { pay, begun, finish } = createPayment(returnTimeout);
      const { send, retry } = createCaller([timeoutAt(begun, throwTimeout), createGuard(), pay]);
      await send();
      finish();
      await retry();
      expect(pay).toHaveBeenCalledTimes(2);
    });

    it("keeps the 408 on the timeout's response, but not on the retry, if middleware rewrites the body", async () => {
      const { pay, begun, finish } = createPayment();
      const wrap: MiddlewareHandler = async (c, next) => {
        await next();
        c.res = c.json({ data: await c.res.json() });
      };
      const { send, retry } = createCaller([wrap, timeoutAt(begun, throwTimeout), createGuard(), pay]);
      expect(await send()).toEqual([408, '{"data":"sorry"}']);
      finish();
      expect(await retry()).toEqual([200, '{"data":"paid"}']);
    });

    it.each<[string, (c: Context) => void, (c: Context) => Response]>([
      ["status", (c) => c.status(408), (c) => c.json("paid")],
      ["Retry-After", (c) => c.header("retry-after", "1"), (c) => c.json("half paid", 500)],
    ])(
      "doesn't rerun a handler that finishes while onError is setting the timeout's %s",
      async (_, prepare, respond) => {
        const { pay, begun, finish } = createPayment(respond);
        const passed = gate();
        const observe: MiddlewareHandler = (_c, next) => next().then(passed.open);
        const steps = [timeoutAt(begun, throwTimeout), createGuard(), observe, pay];
        const { send, retry } = createCaller(steps, async (_error, c) => {
          prepare(c);
          finish();
          await passed.opened;
          return c.json("sorry", 408);
        });
        await send();
        await retry();
        expect(pay).toHaveBeenCalledOnce();
      },
    );

    it("returns a middleware's 403 if the middleware clears c.res before setting it", async () => {
      const refuse: MiddlewareHandler = async (c) => {
        c.res = undefined;
        c.res = new Response("no", { status: 403 });
      };
      expect(await createCaller([createGuard(), refuse]).send()).toEqual([403, "no"]);
    });
  });
});
