import { createHmac } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Hono } from "hono";
import { expect, expectTypeOf, it, vi } from "vitest";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { type IdempotentOptions, idempotent, idempotentRun } from "../../packages/sdk/http/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { byAuthorization } from "../support/authorization-scope.ts";
import { gate } from "../support/event-order.ts";
import { disconnect, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { byToken, headersForAnn, summarizeError } from "./payment-app.ts";

// Tests behavior specific to the fetch handler wrapper. See adapters/ for cases common to all wrappers.

const PATIENCE = { timeout: 15_000, interval: 100 };

function requests(init: RequestInit = {}): (changes?: RequestInit) => Request {
  const headers = headersForAnn();
  return (changes) =>
    new Request("http://app/orders", { method: "POST", headers, body: "{}", ...init, ...changes });
}

/** Mimics what SvelteKit's `error()` and `redirect()` throw. */
class HttpError {
  status: number;
  body = { message: "no" };
  constructor(status: number) {
    this.status = status;
  }
}
class Redirect {
  status = 303;
  location = "/paid";
}
const nextError = (digest: string) => Object.assign(new Error("next"), { digest });

onEveryEngine("idempotent() for fetch handlers", (fixture) => {
  const variables = () => ({ UPSTASH_REDIS_REST_URL: fixture.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });

  function wrap(
    handler: (request: Request) => Response | Promise<Response>,
    options: Partial<IdempotentOptions<[Request]>> = {},
  ) {
    const network = faultyFetch();
    const store = restStore({ url: fixture.gateway.url, token: TOKEN, fetch: network.fetch });
    const runs = vi.fn(handler);
    return { runs, network, handle: idempotent(runs, { store, scope: byAuthorization, ...options }) };
  }

  it("passes the arguments, `this`, and response through unchanged, and uses a Worker's env and ctx", async () => {
    const response = new Response("paid", { headers: { "set-cookie": "a=1" } });
    const fetch = vi.fn(
      async (request: Request, _env: object, _context: { waitUntil(work: unknown): void }) => {
        expect([await request.text(), idempotentRun(request)?.key]).toEqual([
          "{}",
          request.headers.get("idempotency-key"),
        ]);
        return response;
      },
    );
    const worker = { fetch: idempotent(fetch, { scope: byAuthorization }) };
    const args = [requests()(), variables(), { waitUntil: vi.fn() }] as const;
    expect(await worker.fetch(...args)).toBe(response);
    expect(await response.text()).toBe("paid");
    for (const [i, argument] of args.entries()) expect(fetch.mock.calls[0]?.[i]).toBe(argument);
    expect(fetch.mock.contexts[0]).toBe(worker);
    expect(args[2].waitUntil).toHaveBeenCalled();
  });

  it("preserves the handler's parameter types, and infers them for option callbacks", async () => {
    type Event = { request: Request; locals: { user: string }; platform: { env: object } };
    const handler: (event: Event) => Promise<Response> = idempotent(
      ({ locals }) => new Response(locals.user),
      {
        scope: ({ locals }) => locals.user,
        env: ({ platform }) => platform.env,
      },
    );
    const request = requests();
    const send = async (user: string) =>
      (await handler({ request: request(), locals: { user }, platform: { env: variables() } })).text();
    expect([await send("ann"), await send("bob")]).toEqual(["ann", "bob"]);
    expectTypeOf(
      idempotent(async (request) => new Response(request.url), { scope: byAuthorization }),
    ).parameters.toEqualTypeOf<[request: Request]>();
    const withoutParameters = idempotent(() => new Response(), { env: variables(), scope: ({ url }) => url });
    expect((await withoutParameters(request())).status).toBe(200);
  });

  it("provides the run for both an event and its request, if the handler takes an event", async () => {
    const runs: unknown[] = [];
    const action = idempotent(
      (event: { request: Request }) => {
        runs.push(idempotentRun(event), idempotentRun(event.request));
        return new Response();
      },
      { env: variables(), scope: () => "ann" },
    );
    const request = requests()();
    await action({ request });
    expect(runs[0]).toMatchObject({ key: request.headers.get("idempotency-key") });
    expect(runs[1]).toBe(runs[0]);
  });

  it("keeps keys separate for each HOLDFAST_NAMESPACE in env", async () => {
    const runs = vi.fn((_: Request) => new Response());
    const request = requests();
    for (const HOLDFAST_NAMESPACE of ["staging", "production", "staging"])
      await idempotent(runs, { env: { ...variables(), HOLDFAST_NAMESPACE }, scope: byAuthorization })(
        request(),
      );
    expect(runs).toHaveBeenCalledTimes(2);
  });

  it.each<[string, () => unknown, string]>([
    ["Next's redirect()", () => nextError("NEXT_REDIRECT;replace;/paid;307;"), "307 /paid"],
    ["Next's notFound()", () => nextError("NEXT_HTTP_ERROR_FALLBACK;404"), "404 "],
    ["Next's unauthorized()", () => nextError("NEXT_HTTP_ERROR_FALLBACK;401"), "401 "],
    ["SvelteKit's redirect()", () => new Redirect(), "303 /paid"],
    ["SvelteKit's error(402)", () => new HttpError(402), '402 {"message":"no"}'],
    ["SvelteKit's error(429)", () => new HttpError(429), '429 {"message":"no"}'],
    ["a Response, as in Remix", () => new Response("declined", { status: 402 }), "402 declined"],
    [
      "React Router's data()",
      () => ({ type: "DataWithResponseInit", data: 1, init: { status: 402 } }),
      "402 1",
    ],
    [
      "an error with an upstream request's status",
      () => Object.assign(new Error(), { status: 429 }),
      "cut off",
    ],
    ["an object with a status", () => ({ status: 429, body: "" }), "cut off"],
    ["undefined", () => undefined, "cut off"],
  ])(
    "rethrows the same value, and handles a retry according to its type, if the handler throws %s",
    async (_, create, expected) => {
      const thrown = create();
      const { handle } = wrap(() => Promise.reject(thrown));
      const request = requests();
      await expect(handle(request())).rejects.toBe(thrown);
      const again = await handle(request());
      const seen = `${again.status} ${again.headers.get("location") ?? (await again.text())}`;
      expect(seen.replace(/^409 .*may or may not.*/, "cut off")).toBe(expected);
    },
  );

  it("returns 504 after timeoutMs, and replays the handler's late response on retry", async () => {
    const { opened, open } = gate();
    const { handle, runs } = wrap(() => opened.then(() => new Response("paid")), {
      timeoutMs: 50,
      waitMs: 10_000,
    });
    const request = requests();
    expect(await summarizeError(await handle(request()))).toBe("504 timeout");
    open();
    expect([await (await handle(request())).text(), runs.mock.calls.length]).toEqual(["paid", 1]);
  });

  it("keeps a Worker alive through ctx.waitUntil until a timed-out handler's response is stored", async () => {
    const { opened, open } = gate();
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    // This client doesn't know the Worker's context, so only the wrapper can call waitUntil.
    const once = createOnce({ store });
    const handle = idempotent(
      (_request: Request, _env: object, _context: object) => opened.then(() => new Response("paid")),
      { once: () => once, scope: byAuthorization, timeoutMs: 50 },
    );
    const pendingWork: Promise<unknown>[] = [];
    const context = { waitUntil: (work: Promise<unknown>) => void pendingWork.push(work) };
    const request = requests();
    expect((await handle(request(), {}, context)).status).toBe(504);
    expect(await Promise.race([Promise.all(pendingWork), sleep(1000, "pending")])).toBe("pending");
    open();
    await Promise.all(pendingWork);
    const retry = await handle(request(), {}, context);
    expect([await retry.text(), retry.headers.get("idempotent-replayed")]).toEqual(["paid", "true"]);
  });

  it("returns a slowly written response before its body ends, and replays it once it's complete", async () => {
    const { readable, writable } = new TransformStream<string, string>();
    const writer = writable.getWriter();
    const { handle } = wrap(() => new Response(readable.pipeThrough(new TextEncoderStream())));
    const request = requests();
    const first = await handle(request());
    expect(await summarizeError(await handle(request()))).toMatch(/^409 in-progress/);
    // The client stops reading.
    void first.body?.cancel();
    await writer.write("paid");
    await writer.close();
    await vi.waitFor(async () => expect(await (await handle(request())).text()).toBe("paid"), PATIENCE);
  });

  it.each([
    ["returns 409 by default", {}, 409],
    ["reruns the handler if remember only keeps successes", { remember: ({ ok }: Response) => ok }, 201],
  ])("on retry after the first request lost its lease, %s", async (_, options, status) => {
    const begun = gate();
    const crashed = wrap(() => new Promise(begun.open), { ttlMs: 800, ...options });
    const request = requests();
    const first = crashed.handle(request());
    await begun.opened;
    disconnect(crashed.network);
    expect(await summarizeError(await first)).toBe("503 lost, retry after 1 s");
    const other = wrap(() => new Response(null, { status: 201 }), { waitMs: 5000, ...options });
    expect((await other.handle(request())).status).toBe(status);
  });

  it("omits Set-Cookie from a replay, along with any header that repeats the cookie", async () => {
    const cookie = "session=s3cret; Path=/";
    const cookies = { "set-cookie": cookie, "x-middleware-set-cookie": cookie, "x-session": cookie };
    const others = { "x-cookie-consent": "yes", location: "/orders/1" };
    const { handle } = wrap(() => new Response(null, { headers: { ...cookies, ...others } }));
    const request = requests();
    const [first, again] = [await handle(request()), await handle(request())];
    expect(Object.fromEntries(first.headers)).toEqual({ ...cookies, ...others });
    expect(Object.fromEntries(again.headers)).toEqual({ ...others, "idempotent-replayed": "true" });
  });

  it("replays a response stored by the Hono middleware", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const request = requests();
    await new Hono()
      .post("/orders", idempotency({ store, scope: byToken }), (c) => c.text("by Hono"))
      .request(request());
    expect(await (await wrap(() => new Response("again")).handle(request())).text()).toBe("by Hono");
  });

  it("deduplicates webhooks by the ID in the body, and rejects bad signatures without using the store", async () => {
    const sign = (body: string) => createHmac("sha256", "secret").update(body).digest("hex");
    const statuses = [500, 200];
    const { handle, runs, network } = wrap(
      async (request) => new Response(await request.text(), { status: statuses.shift() ?? 0 }),
      {
        async key(request) {
          const body = await request.text();
          return request.headers.get("signature") === sign(body) ? JSON.parse(body).id : undefined;
        },
        scope: () => "sender",
        compareBody: false,
        remember: ({ ok }) => ok,
      },
    );
    const id = crypto.randomUUID();
    function deliver(delivery: number, signature?: string, method = "POST"): Promise<Response> {
      const body = JSON.stringify({ id, delivery });
      return handle(
        new Request("http://app/", { method, body, headers: { signature: signature ?? sign(body) } }),
      );
    }
    for (const method of ["POST", "PUT"])
      expect(await summarizeError(await deliver(0, "forged", method))).toBe("400 key-missing");
    expect(network.requests).toEqual([]);
    expect([(await deliver(1)).status, (await deliver(2)).status]).toEqual([500, 200]);
    expect(await (await deliver(3)).json()).toEqual({ id, delivery: 2 });
    expect(await summarizeError(await deliver(2, "forged"))).toBe("400 key-missing");
    expect(runs).toHaveBeenCalledTimes(2);
  });

  it("returns 401 if the inner of two nested wrappers can't identify the caller", async () => {
    const forAdmins = wrap(() => new Response(), { scope: () => undefined });
    const { handle } = wrap(forAdmins.handle);
    expect(await summarizeError(await handle(requests()()))).toBe("401 caller-unknown");
    expect(forAdmins.runs).not.toHaveBeenCalled();
  });

  it("reports invalid requests and options before contacting the store", async () => {
    const { handle, network } = wrap(() => new Response());
    const read = requests()();
    await read.text();
    await expect(handle(read)).rejects.toThrow(/already read.*request\.clone\(\)/);
    const signedOut = requests({ headers: { "idempotency-key": "k" } })();
    expect(await summarizeError(await handle(signedOut))).toBe("401 caller-unknown");
    await expect(handle({ headers: {} } as never)).rejects.toThrow("holdfast/idempotency/express");
    expect(network.requests).toEqual([]);
    const withObjectKey = wrap(() => new Response(), { key: () => ({}) as never });
    expect(await summarizeError(await withObjectKey.handle(requests()()))).toBe("400 key-malformed");
    expect(() => idempotent({} as never, { scope: byAuthorization })).toThrow("idempotent(handler, options)");
    expect(() => wrap(() => new Response(), { scope: "ann" as never })).toThrow("scope");
    expect(() => wrap(() => new Response(), { env: {} })).toThrow('"store" or "env"');
  });
});
