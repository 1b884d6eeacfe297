import { Hono } from "hono";
import { expect, it, vi } from "vitest";
import { sleep, systemClock } from "../../packages/sdk/core/clock.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { type IdempotentOptions, idempotent, idempotentRun } from "../../packages/sdk/http/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn } from "./payment-app.ts";

// Tests `commit()` and nested wrappers with fetch handlers. See adapters/idempotency-commit.test.ts for other
// frameworks.

type Route = (request: Request) => Promise<Response>;
type Options = IdempotentOptions<[Request]>;

const SAFE_TO_REPEAT: Options = { remember: ({ ok }) => ok };

function commit(request: Request): void {
  (idempotentRun(request) ?? expect.unreachable("the request has no run")).commit();
}

/** Returns a function that sends a request, always with the same key, and summarizes the response. */
function callerOf(route: Route) {
  const headers = headersForAnn();
  return async (user = "ann") => {
    const response = await route(
      new Request("http://app/pay", { method: "POST", headers: { ...headers, user } }),
    );
    const isProblem = response.headers.get("content-type") === "application/problem+json";
    return `${response.status} ${isProblem ? (await response.json()).code : await response.text()}`;
  };
}

onEveryEngine("idempotent() with commit() and nested wrappers", (fixture) => {
  const wrap = (handler: Route, options: Options = {}): Route =>
    idempotent(handler, { store: restStore({ url: fixture.gateway.url, token: TOKEN }), ...options });
  const byUser: Options = { scope: (request) => request.headers.get("user") };

  /** A handler whose first run hangs past the key's expiration. */
  function stuckAtFirst() {
    const handler = vi.fn<Route>(async () => new Response("paid"));
    return handler.mockImplementationOnce(() => new Promise(() => {}));
  }

  it("commit() throws invalid-argument if the remember option allows a rerun after a crash", async () => {
    const send = callerOf(wrap(async (request) => Response.json(commit(request)), SAFE_TO_REPEAT));
    await expect(send()).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringMatching(/commit\(\).*remember/),
    });
  });

  it("a response is replayed after commit() even if the remember option wouldn't store it", async () => {
    const pay = vi.fn<Route>(async (request) => new Response(commit(request) ?? "declined", { status: 402 }));
    const send = callerOf(wrap(pay, { remember: ({ status }) => status !== 402 }));
    expect([await send(), await send(), pay.mock.calls.length]).toEqual(["402 declined", "402 declined", 1]);
  });

  it("commit() throws with the code 'lost' after lockAtMostForMs has elapsed", async () => {
    let refusal: unknown;
    async function pay(request: Request): Promise<Response> {
      await new Promise((resolve) => idempotentRun(request)?.signal.addEventListener("abort", resolve));
      try {
        commit(request);
      } catch (error) {
        refusal = error;
      }
      return new Response(null, { status: 500 });
    }
    await callerOf(wrap(pay, { lockAtMostForMs: 1000 }))();
    expect(refusal).toMatchObject({ code: "lost" });
  });

  it.each([
    [202, undefined],
    [400, "lost"],
    [429, "lost"],
  ])(
    "commit() after a %i response succeeds only if that response didn't release the key",
    async (status, code) => {
      const pay = vi.fn<Route>(async () => new Response(null, { status }));
      await callerOf(wrap(pay))();
      const late = Promise.resolve(pay.mock.calls[0]?.[0] as Request).then(commit);
      expect(await late.catch((error) => error.code)).toBe(code);
    },
  );

  it.each(["before", "after"])(
    "a handler isn't rerun if it calls commit() %s calling another wrapped route",
    async (order) => {
      const receipt = wrap(async () => new Response("receipt"), byUser);
      const checkout = vi.fn<Route>(async (request) => {
        if (order === "before") commit(request);
        const response = await receipt(request);
        if (order === "after") commit(request);
        return response;
      });
      const send = callerOf(wrap(checkout, { scope: () => "everybody" }));
      expect([await send(), await send(), await send("bob")]).toEqual([
        "200 receipt",
        "409 answer-not-kept",
        "409 answer-not-kept",
      ]);
      expect(checkout).toHaveBeenCalledTimes(1);
    },
  );

  it("a handler isn't rerun if it calls commit() after calling two wrapped routes", async () => {
    const steps = [1, 2].map((step) =>
      wrap(async () => new Response(`step ${step}`), { scope: () => `steps ${step}` }),
    );
    const checkout = vi.fn<Route>(async (request) => {
      for (const step of steps) await step(request);
      return new Response(commit(request) ?? "paid");
    });
    const send = callerOf(wrap(checkout));
    expect([await send(), await send(), checkout.mock.calls.length]).toEqual([
      "200 paid",
      "409 answer-not-kept",
      1,
    ]);
  });

  it.each<[string, (steps: Route[], request: Request) => Promise<unknown>]>([
    ["sequentially", async ([reserve, pay], request) => [await reserve?.(request), await pay?.(request)]],
    ["concurrently", (steps, request) => Promise.all(steps.map((step) => step(request)))],
  ])("commit() throws if the same request is passed to two separate wrappers (%s)", async (how, pass) => {
    const paying = gate();
    const reserve = wrap(
      async () => {
        if (how === "concurrently") await paying.opened;
        return new Response("reserved");
      },
      { scope: () => "stock" },
    );
    const pay = wrap(async (request) => {
      await sleep(systemClock, 100);
      paying.open();
      return new Response(commit(request) ?? "paid");
    }, byUser);
    const request = new Request("http://app/pay", {
      method: "POST",
      headers: { ...headersForAnn(), user: "ann" },
    });
    await expect(pass([reserve, pay], request)).rejects.toThrow(
      /multiple handlers, each with its own wrapper/,
    );
  });

  it("commit() succeeds if the same Request object is sent again after a 429", async () => {
    const pay = vi.fn<Route>(async (request) => new Response(commit(request) ?? "paid"));
    const route = wrap(pay.mockResolvedValueOnce(new Response(null, { status: 429 })));
    const request = new Request("http://app/pay", { method: "POST", headers: headersForAnn() });
    expect([(await route(request)).status, (await route(request)).status]).toEqual([429, 200]);
  });

  it("Hono's idempotency() doesn't replay a response that came from another wrapped route", async () => {
    const receipt = wrap(async () => new Response("receipt"), byUser);
    const app = new Hono().use(
      idempotency({ store: restStore({ url: fixture.gateway.url, token: TOKEN }), scope: () => "everybody" }),
      async (c) => receipt(new Request("http://app/receipt", { method: "POST", headers: c.req.raw.headers })),
    );
    const send = callerOf(async (request) => app.fetch(request));
    expect([await send(), await send("bob")]).toEqual(["200 receipt", "409 answer-not-kept"]);
  });

  it("each user gets their own replayed response if only the inner, per-user handler calls commit()", async () => {
    const pay = vi.fn<Route>(async (request) => new Response(commit(request) ?? request.headers.get("user")));
    const send = callerOf(wrap(wrap(pay, byUser), { scope: () => "everybody" }));
    expect([await send(), await send("bob"), await send()]).toEqual(["200 ann", "200 bob", "200 ann"]);
    expect(pay).toHaveBeenCalledTimes(2);
  });

  it.each([
    ["another route", "/receipt", "409 answer-not-kept", 1],
    ["a mounted app", "/pay", "200 receipt", 2],
  ])(
    "the outer wrapper doesn't replay a per-user response from %s under its own broader scope",
    async (_, path, again, runs) => {
      const receipt = wrap(async () => new Response("receipt"), byUser);
      const checkout = vi.fn<Route>(({ method, headers }) =>
        receipt(new Request(`http://inner${path}`, { method, headers })),
      );
      const send = callerOf(wrap(checkout, { scope: () => "everybody" }));
      expect([await send(), await send(), checkout.mock.calls.length]).toEqual(["200 receipt", again, runs]);
    },
  );

  const NESTS: [string, Options, Options][] = [
    ["inner wrapper, with the same scope", SAFE_TO_REPEAT, {}],
    ["outer wrapper, with the same scope", {}, SAFE_TO_REPEAT],
    ["inner wrapper, with a different scope", SAFE_TO_REPEAT, byUser],
    ["outer wrapper, with a different scope", {}, { ...SAFE_TO_REPEAT, ...byUser }],
  ];

  it.each(NESTS.slice(1))(
    "a 503 is replayed after commit() if failures are stored by only the %s",
    async (_, outer, inner) => {
      const pay = vi.fn<Route>(async (request) => new Response(commit(request) ?? "busy", { status: 503 }));
      const send = callerOf(wrap(wrap(pay, inner), outer));
      expect([await send(), await send(), pay.mock.calls.length]).toEqual(["503 busy", "503 busy", 1]);
    },
  );

  it("commit() throws if an outer wrapper with the same scope allows a rerun after a crash", async () => {
    const route = wrap(async (request) => new Response(commit(request) ?? "paid"));
    await expect(callerOf(wrap(route, SAFE_TO_REPEAT))()).rejects.toThrow(
      /the outer one's "remember" applies/,
    );
  });

  it.each(NESTS)("a 500 is replayed if failures are stored by only the %s", async (_, outer, inner) => {
    const pay = vi.fn<Route>(async () => new Response("broken", { status: 500 }));
    const send = callerOf(wrap(wrap(pay, inner), outer));
    expect([await send(), await send(), pay.mock.calls.length]).toEqual(["500 broken", "500 broken", 1]);
  });

  it.each(NESTS)(
    "a handler that exceeds lockAtMostForMs isn't rerun if failures are stored by only the %s",
    async (_, outer, inner) => {
      const pay = stuckAtFirst();
      const brief = { lockAtMostForMs: 1000, waitMs: 10_000 };
      const send = callerOf(wrap(wrap(pay, { ...inner, ...brief }), { ...outer, ...brief }));
      expect([await send(), await send(), await send()]).toEqual([
        "503 lost",
        "409 answer-not-kept",
        "409 answer-not-kept",
      ]);
      expect(pay).toHaveBeenCalledTimes(1);
    },
  );

  it("commit() still takes effect if it's called after timeoutMs", async () => {
    const { opened, open } = gate();
    const pay = vi.fn<Route>(async (request) => {
      await opened;
      commit(request);
      return new Response("busy", { status: 503 });
    });
    const send = callerOf(wrap(pay, { timeoutMs: 50, waitMs: 10_000 }));
    expect(await send()).toBe("504 timeout");
    open();
    expect([await send(), await send(), pay.mock.calls.length]).toEqual(["503 busy", "503 busy", 1]);
  });

  it.each<[string, unknown, string]>([
    ["a number", 7, "200 paid"],
    ["a bigint", 7n, "200 paid"],
    ["true", true, "401 caller-unknown"],
    ["an object", new Map([["id", 7]]), "401 caller-unknown"],
    ["Infinity", Number.POSITIVE_INFINITY, "401 caller-unknown"],
  ])(
    "the scope function's result is accepted only if it's a string, finite number, or bigint: %s",
    async (_, caller, answer) => {
      using _warn = vi.spyOn(console, "warn").mockImplementation(() => {});
      expect(
        await callerOf(wrap(async () => new Response("paid"), { scope: () => caller as string }))(),
      ).toBe(answer);
    },
  );

  it("a replayed response omits Set-Cookie and any header that repeats the cookie", async () => {
    const cookie = "session=s3cret; Path=/";
    const cookies = { "set-cookie": cookie, "x-middleware-set-cookie": cookie, "x-session": cookie };
    const others = { "x-cookie-consent": "yes", location: "/orders/1" };
    const route = wrap(async () => new Response(null, { headers: { ...cookies, ...others } }));
    const request = new Request("http://app/sign-up", { method: "POST", headers: headersForAnn() });
    const [first, again] = [await route(request.clone()), await route(request)];
    expect(Object.fromEntries(first.headers)).toEqual({ ...cookies, ...others });
    expect(Object.fromEntries(again.headers)).toEqual({ ...others, "idempotent-replayed": "true" });
  });
});
