import { Hono } from "hono";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { type IdempotentOptions, idempotent, idempotentRun } from "../../packages/sdk/http/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { callerOf, headersForAnn, type Route } from "./payment-app.ts";

// Tests nested wrappers in fetch handlers and Hono. See adapters/ for other frameworks.

type Options = Partial<IdempotentOptions<[Request]>>;

const everybody = () => "everybody";
const SAFE_TO_REPEAT: Options = { remember: ({ ok }) => ok };
const BY_USER: Options = { scope: ({ headers }) => headers.get("authorization") };
const AS_BOB = { headers: { authorization: "Bearer bob" } };

function releaseAndRefuse(request: Request): Response {
  idempotentRun(request)?.release();
  return new Response("not now", { status: 429 });
}

onEveryEngine("nested idempotency wrappers", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });
  const wrap = (handler: Route, options: Options = {}): Route =>
    idempotent(handler, { store: store(), scope: everybody, ...options });

  describe.each<[string, (handler: Route) => Route]>([
    ["the same scope", (handler) => wrap(wrap(handler))],
    ["different scopes", (handler) => wrap(wrap(handler, BY_USER))],
    [
      "the same scope and different keys",
      (handler) => wrap(wrap(handler, { key: ({ headers }) => `inner:${headers.get("idempotency-key")}` })),
    ],
    [
      "Hono's middleware in a wrapped app",
      (handler) =>
        wrap(
          new Hono().use(idempotency({ store: store(), scope: everybody }), async (c) => handler(c.req.raw))
            .fetch,
        ),
    ],
  ])("with %s", (_, nest) => {
    it("free the key in both if the handler calls release()", async () => {
      const pay = vi.fn<Route>(() => new Response("paid")).mockImplementationOnce(releaseAndRefuse);
      const send = callerOf(nest(pay));
      expect([await send({ body: "wrong" }), await send(), await send()]).toEqual([
        "429 not now",
        "200 paid",
        "200 paid (replayed)",
      ]);
    });

    it("replay a 429 if the handler doesn't call release()", async () => {
      const send = callerOf(nest(() => new Response("not now", { status: 429 })));
      expect([await send(), await send()]).toEqual(["429 not now", "429 not now (replayed)"]);
    });
  });

  it.each<[string, Options, number]>([
    ["only once if they share a scope function", {}, 1],
    ["again on a retry if their scope functions differ", { scope: () => "everybody" }, 2],
  ])("run the code between them %s", async (_, innerOptions, runs) => {
    const between = vi.fn(wrap(() => new Response("paid"), innerOptions));
    const send = callerOf(wrap(between));
    expect([await send(), await send(), between.mock.calls.length]).toEqual([
      "200 paid",
      "200 paid (replayed)",
      runs,
    ]);
  });

  it("replay each user's own response if only the inner scope tells users apart", async () => {
    const send = callerOf(wrap(wrap(({ headers }) => new Response(headers.get("authorization")), BY_USER)));
    expect([await send(), await send(AS_BOB), await send()]).toEqual([
      "200 Bearer ann",
      "200 Bearer bob",
      "200 Bearer ann (replayed)",
    ]);
  });

  it("aren't assumed if the same Request object is sent again after release()", async () => {
    const route = wrap(vi.fn<Route>(() => new Response("paid")).mockImplementationOnce(releaseAndRefuse));
    const request = new Request("http://app/pay", { method: "POST", headers: headersForAnn() });
    expect([(await route(request)).status, (await route(request)).status]).toEqual([429, 200]);
    expect((await route(request)).headers.get("idempotent-replayed")).toBe("true");
  });

  it("don't replay another route's per-user response from Hono's idempotency()", async () => {
    const receipt = wrap(() => new Response("receipt"), BY_USER);
    const app = new Hono().use(idempotency({ store: store(), scope: everybody }), async (c) =>
      receipt(new Request("http://app/receipt", { method: "POST", headers: c.req.raw.headers })),
    );
    const send = callerOf(app.fetch);
    expect([await send(), await send(AS_BOB)]).toEqual(["200 receipt", "409 answer-not-kept"]);
  });

  it.each([
    ["another route", "/receipt", "409 answer-not-kept", 1],
    ["a mounted app", "/pay", "200 receipt", 2],
  ])("don't replay a per-user response from %s under the outer scope", async (_, path, forBob, runs) => {
    const receipt = wrap(() => new Response("receipt"), BY_USER);
    const checkout = vi.fn<Route>(({ method, headers }) =>
      receipt(new Request(`http://inner${path}`, { method, headers })),
    );
    const send = callerOf(wrap(checkout));
    expect([await send(), await send(AS_BOB), checkout.mock.calls.length]).toEqual([
      "200 receipt",
      forBob,
      runs,
    ]);
  });

  const NESTS: [string, Options, Options][] = [
    ["inner wrapper, with the same scope", SAFE_TO_REPEAT, {}],
    ["outer wrapper, with the same scope", {}, SAFE_TO_REPEAT],
    ["inner wrapper, with a different scope", SAFE_TO_REPEAT, BY_USER],
  ];
  const INNER_TAKES_OVER: Options = { ...SAFE_TO_REPEAT, ...BY_USER };

  it.each(NESTS)("replay a 500 if failures are stored by only the %s", async (_, outer, inner) => {
    const send = callerOf(
      wrap(
        wrap(() => new Response("broken", { status: 500 }), inner),
        outer,
      ),
    );
    expect([await send(), await send()]).toEqual(["500 broken", "500 broken (replayed)"]);
  });

  it("rerun the handler after a 500 if the inner wrapper allows that and has a different scope", async () => {
    let runs = 0;
    const send = callerOf(wrap(wrap(() => Response.json(++runs, { status: 500 }), INNER_TAKES_OVER)));
    expect([await send(), await send()]).toEqual(["500 1", "500 2"]);
  });

  it.each<[string, Options, Options]>([
    ...NESTS,
    ["outer wrapper, with a different scope", {}, INNER_TAKES_OVER],
  ])(
    "don't rerun a handler that exceeds lockAtMostForMs if failures are stored by only the %s",
    async (_, outer, inner) => {
      const pay = vi.fn<Route>(() => new Promise(() => {}));
      const brief = { lockAtMostForMs: 1000, waitMs: 10_000 };
      const send = callerOf(wrap(wrap(pay, { ...inner, ...brief }), { ...outer, ...brief }));
      expect([await send(), await send(), await send()]).toEqual([
        "503 lost",
        "409 answer-not-kept",
        "409 answer-not-kept",
      ]);
      expect(pay).toHaveBeenCalledOnce();
    },
  );
});
