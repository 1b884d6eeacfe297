import { deflateSync, gzipSync } from "node:zlib";
import { Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { compress } from "hono/compress";
import { cors } from "hono/cors";
import { HTTPException } from "hono/http-exception";
import { stream, streamText } from "hono/streaming";
import { timeout } from "hono/timeout";
import { validator } from "hono/validator";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { type AppOptions, createPaymentApp, headersForAnn, summarizeError } from "./payment-app.ts";

type Around = NonNullable<AppOptions["around"]>;

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
const tryAgain = () =>
  new HTTPException(503, {
    res: new Response("try again", { status: 503, headers: { "retry-after": "1" } }),
  });
const validate = validator("json", (body, c) => (body.bad ? c.text("bad", 400) : body)) as MiddlewareHandler;
const PATIENCE = { timeout: 15_000, interval: 250 };

onEveryEngine("idempotency() and lockRoute() combined with other Hono middleware", (fixture) => {
  const payments = (
    around: Around,
    work: AppOptions["work"] = (c) => c.json({ paid: true }, 201),
    options: AppOptions["options"] = {},
  ) => createPaymentApp(fixture, { around, work, options });

  const late = (answer: () => Response) => async () => {
    await pause(1500);
    return answer();
  };
  it.each<[string, Around]>([
    ["comes before idempotency()", (guard) => [timeout(500), guard]],
    ["comes after idempotency()", (guard) => [guard, timeout(500)]],
    ["comes after idempotency() and throws a 408", (guard) => [guard, timeout(500, new HTTPException(408))]],
    ["comes after idempotency() and sends 503 with Retry-After", (guard) => [guard, timeout(500, tryAgain)]],
    ["comes before idempotency() and sends 503 with Retry-After", (guard) => [timeout(500, tryAgain), guard]],
    ["is combined with idempotency() in every()", (guard) => [every(guard, timeout(500))]],
    ["comes before idempotency() and returns instead of throwing", (guard) => [racing, guard]],
  ])("a retry gets the handler's late response if a timeout middleware %s", async (_where, around) => {
    const { runs, send } = payments(
      around,
      late(() => Response.json({ paid: true }, { status: 201, headers: { location: "/payments/1" } })),
    );
    expect([408, 503, 504]).toContain((await send()).status);
    expect(await summarizeError(await send())).toBe("409 in-progress, retry after 5 s");
    const again = await vi.waitFor(async () => {
      const answer = await send();
      expect(answer.status).toBe(201);
      return answer;
    }, PATIENCE);
    expect([again.headers.get("idempotent-replayed"), again.headers.get("location")]).toEqual([
      "true",
      "/payments/1",
    ]);
    expect([await again.json(), runs.count]).toEqual([{ paid: true }, 1]);
  });

  it("a retry doesn't rerun a handler that never responds, with timeout() after idempotency()", async () => {
    const { runs, send } = payments(
      (guard) => [guard, timeout(500)],
      () => new Promise(() => {}),
      { lockAtMostForMs: 3000 },
    );
    expect((await send()).status).toBe(504);
    await vi.waitFor(
      async () => expect(await summarizeError(await send())).toBe("409 answer-not-kept"),
      PATIENCE,
    );
    expect(runs.count).toBe(1);
  });

  it("the handler doesn't run for a request that an earlier timeout() ended while it waited for the key", async () => {
    const { runs, send } = payments(
      (guard) => [timeout(500), guard],
      async (c) => {
        if (runs.count > 1) return c.json({ paid: true }, 201);
        await pause(1500);
        return c.text("not now", 429);
      },
      { waitMs: 20_000 },
    );
    const first = await Promise.all([send(), send()]);
    expect(first.map(({ status }) => status)).toEqual([504, 504]);
    await pause(3000);
    expect(runs.count).toBe(1);
    expect([(await send()).status, runs.count]).toEqual([201, 2]);
  });

  it("the client gets 504 after timeoutMs, and a retry gets the handler's response", async () => {
    const work = late(() => Response.json({ paid: true }, { status: 201 }));
    const { runs, send } = payments((guard) => [guard], work, { timeoutMs: 500, waitMs: 5000 });
    expect(await summarizeError(await send())).toBe("504 timeout");
    expect([await (await send()).json(), runs.count]).toEqual([{ paid: true }, 1]);
  });

  it("a late 500 is stored and replayed even if a timeout already responded with Retry-After", async () => {
    const work: AppOptions["work"] = (c) => pause(1000).then(() => c.text("half done", 500));
    const { runs, send } = payments((guard) => [guard, timeout(200, tryAgain)], work);
    expect((await send()).status).toBe(503);
    await pause(1500);
    expect([await (await send()).text(), runs.count]).toEqual(["half done", 1]);
  });

  describe.each(["a validator", "a catch-all route", "a mounted app with onError"])("with %s", (shape) => {
    it.each([
      [504, "is stored immediately", 504],
      [408, "releases the key immediately", 201],
    ] as const)("a %i thrown by the handler %s", async (status, _, retried) => {
      const [app, mounted] = [new Hono(), new Hono()];
      mounted.onError((error) => (error as HTTPException).getResponse());
      const store = restStore({ url: fixture.gateway.url, token: TOKEN });
      let runs = 0;
      (shape.includes("mounted") ? mounted : app).post("/pay", idempotency({ store }), validate, (c) => {
        if (++runs === 1) throw new HTTPException(status);
        return c.json({}, 201);
      });
      app.route("/", mounted);
      if (shape.includes("catch-all")) app.all("*", (c) => c.text("no such page", 404));
      const request = { method: "POST", headers: headersForAnn(), body: "{}" };
      const send = async () => (await app.request("/pay", request)).status;
      expect([await send(), await send()]).toEqual([status, retried]);
    });
  });

  it("a late error in a mounted app doesn't release the key, even if an earlier timeout sent Retry-After", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const charge = vi.fn(() => pause(600).then(() => Promise.reject(new Error("half done"))));
    const mounted = new Hono().onError((_, c) => c.text("sorry", 500)).post("/pay", charge);
    const app = new Hono().use(timeout(200, tryAgain), idempotency({ store })).route("/", mounted);
    const request = { method: "POST", headers: headersForAnn() };
    expect((await app.request("/pay", request)).status).toBe(503);
    await pause(1000);
    expect((await app.request("/pay", request)).status).toBe(500);
    expect(charge).toHaveBeenCalledOnce();
  });

  describe.each([
    ["the app", 503],
    ["the app", 409],
    ["a mounted app", 503],
    ["a mounted app", 409],
  ] as const)("when onError in %s always returns %i with Retry-After", (whose, status) => {
    it.each([
      ["a thrown Error is stored, so the handler runs once", () => new Error("half done"), 1],
      ["a thrown HTTPException is stored, so the handler runs once", () => new HTTPException(500), 1],
      ["a thrown HTTPException with its own Retry-After releases the key", tryAgain, 2],
    ])("%s", async (_, createError, runs) => {
      const store = restStore({ url: fixture.gateway.url, token: TOKEN });
      const charge = vi.fn(() => Promise.reject(createError()));
      const app = new Hono();
      app.use(idempotency({ store }));
      const routes = whose === "the app" ? app : new Hono();
      routes.onError((_, c) => c.text("sorry", status, { "retry-after": "1" })).post("/pay", charge);
      if (routes !== app) app.route("/", routes);
      const request = { method: "POST", headers: headersForAnn() };
      for (let i = 0; i < 2; i++) expect(await (await app.request("/pay", request)).text()).toBe("sorry");
      expect(charge).toHaveBeenCalledTimes(runs);
    });
  });

  it("a Retry-After header that middleware adds to the handler's response doesn't release the key", async () => {
    const adviseRetry: MiddlewareHandler = async (c, next) => {
      await next();
      c.res.headers.set("retry-after", "5");
    };
    const { runs, send } = payments(
      (guard) => [guard, adviseRetry],
      (c) => c.text("half done", 500),
    );
    expect([(await send()).status, (await send()).status, runs.count]).toEqual([500, 500, 1]);
  });

  it("a corrected request can't reuse the key after the handler throws a third-party error with status 400", async () => {
    const { hono, send, runs } = payments(
      (guard) => [guard],
      () => Promise.reject(Object.assign(new Error("no receipt"), { status: 400 })),
    );
    hono.onError((error, c) => c.text(error.message, 400));
    expect(await (await send({ body: "10" })).text()).toBe("no receipt");
    expect(await (await send({ body: "20" })).text()).toContain("If this is a new operation, use a new key.");
    expect(runs.count).toBe(1);
  });

  it("a validator error that onError turns into a 400 releases the key", async () => {
    const refuseTen = validator("json", (amount) => {
      if (amount === 10) throw new RangeError("too little");
      return amount;
    }) as MiddlewareHandler;
    const { hono, send } = payments((guard) => [guard, refuseTen]);
    hono.onError((error, c) => c.text(error.message, 400));
    expect([(await send({ body: "10" })).status, (await send({ body: "20" })).status]).toEqual([400, 201]);
  });

  it("a retry gets headers that the handler set while the timeoutMs 504 was being sent", async () => {
    const sending = gate();
    const { send } = payments(
      (guard) => [guard],
      async (c) => {
        await sending.opened;
        return c.redirect("/payments/1", 303);
      },
      { timeoutMs: 50, waitMs: 10_000 },
    );
    const timedOut = await send();
    timedOut.body?.getReader();
    sending.open();
    const retried = await send();
    expect([timedOut.status, retried.status, retried.headers.get("location")]).toEqual([
      504,
      303,
      "/payments/1",
    ]);
  });

  it.each([
    ["gzip", "plain"],
    ["deflate", "plain"],
    ["gzip", "compressed"],
    ["deflate", "compressed"],
  ] as const)(
    "a retry can decode the late response if the 504 used %s and the handler's body was %s",
    async (encoding, kind) => {
      const sent = gate();
      const work: AppOptions["work"] = async (c) => {
        await sent.opened;
        if (kind === "plain") return c.text("paid", 201);
        const body = new Uint8Array((encoding === "gzip" ? gzipSync : deflateSync)("paid"));
        return c.body(body, 201, { "content-encoding": encoding });
      };
      const { send } = payments((guard) => [compress(), guard], work, { timeoutMs: 50, waitMs: 10_000 });
      const request = { headers: { "accept-encoding": encoding } };
      const timedOut = await send(request);
      expect([timedOut.status, timedOut.headers.get("content-encoding")]).toEqual([504, encoding]);
      sent.open();
      const { status, headers, body } = await send(request);
      expect([status, headers.get("content-encoding")]).toEqual([201, encoding]);
      expect(await new Response(body?.pipeThrough(new DecompressionStream(encoding))).text()).toBe("paid");
    },
  );

  it("the key is released if the handler sets Retry-After and then throws an HTTPException", async () => {
    const { runs, send } = payments(
      (guard) => [guard],
      (c) => {
        c.header("retry-after", "1");
        throw new HTTPException(503);
      },
    );
    expect([(await send()).status, (await send()).status, runs.count]).toEqual([503, 503, 2]);
  });

  it("the key isn't released if the handler sets Retry-After and then throws an unexpected error", async () => {
    const { runs, send } = payments(
      (guard) => [guard],
      (c) => {
        c.header("retry-after", "5");
        throw new TypeError("Do not know how to serialize a BigInt");
      },
    );
    expect([(await send()).status, (await send()).status, runs.count]).toEqual([500, 500, 1]);
  });

  it("the response is sent and replayed if the handler both assigns it to c.res and returns it", async () => {
    const { send } = payments(
      (guard) => [cors(), guard],
      (c) => {
        const response = Response.json({ paid: true });
        c.res = response;
        return response;
      },
    );
    for (let i = 0; i < 2; i++) expect(await (await send()).json()).toEqual({ paid: true });
  });

  it("two concurrent corrected requests run the handler once, and both get its 201", async () => {
    const work: AppOptions["work"] = (c) => pause(50).then(() => c.json({}, 201));
    const { runs, send } = payments((guard) => [guard, validate], work, { waitMs: 5000 });
    expect((await send({ body: '{"bad":true}' })).status).toBe(400);
    const both = await Promise.all([send(), send()]);
    expect([both.map(({ status }) => status), runs.count]).toEqual([[201, 201], 1]);
  });

  it.each(["before", "after"])(
    "slow logging middleware %s idempotency() can read the response body",
    async (where) => {
      const logged: string[] = [];
      const audit: MiddlewareHandler = async (c, next) => {
        await next();
        if (c.finalized) logged.push(await c.res.clone().text());
        await pause(20);
      };
      const { send } = payments((guard) => (where === "before" ? [audit, guard] : [guard, audit]));
      const response = await send();
      expect([response.status, await response.text()]).toEqual([201, '{"paid":true}']);
      expect(logged).toEqual(['{"paid":true}']);
    },
  );

  it.each<[string, MiddlewareHandler[], { timeoutMs?: number }]>([
    ["timeout() after it", [timeout(300)], {}],
    ["timeoutMs", [], { timeoutMs: 300 }],
  ])("lockRoute with %s holds the lock until the handler ends", async (_, behind, options) => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const lock = lockRoute(fixture.name(), { store, ...options }) as MiddlewareHandler;
    const work: AppOptions["work"] = (c) => pause(runs.count === 1 ? 1500 : 0).then(() => c.json({}, 201));
    const { runs, send } = payments(() => [lock, ...behind], work);
    expect([(await send()).status, (await send()).status]).toEqual([504, 409]);
    await vi.waitFor(async () => expect((await send()).status).toBe(201), PATIENCE);
    expect(runs.count).toBe(2);
  });

  it("lockRoute holds the lock for a stream that starts after timeoutMs in a mounted app with onError", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const [timedOut, written, finish] = [gate(), gate(), gate()];
    const mounted = new Hono().onError((error) => (error as HTTPException).getResponse());
    mounted.post("/chat", lockRoute(fixture.name(), { store, timeoutMs: 50 }), async (c) => {
      await timedOut.opened;
      return streamText(c, async (stream) => {
        // This exceeds the stream's buffers, so it blocks unless the body is read.
        for (let i = 0; i < 10; i++) await stream.write("word");
        written.open();
        await finish.opened;
      });
    });
    const app = new Hono().route("/", mounted);
    async function send(): Promise<number> {
      const response = await app.request("/chat", { method: "POST" });
      await response.text();
      return response.status;
    }
    expect(await send()).toBe(504);
    timedOut.open();
    await written.opened;
    expect(await send()).toBe(409);
    finish.open();
    await vi.waitFor(async () => expect(await send()).toBe(200), PATIENCE);
  });

  it("lockRoute returns 503 if the lock is lost while it buffers a slow response body", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const app = new Hono().post("/export", lockRoute(fixture.name(), { store, maxHoldMs: 1000 }), (c) =>
      stream(c, () => pause(2000)),
    );
    expect((await app.request("/export", { method: "POST" })).status).toBe(503);
  });

  it("lockRoute holds the lock until a stream ends, even if middleware throws after the stream starts", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const broken: MiddlewareHandler = (_, next) => next().then(() => Promise.reject(new HTTPException(502)));
    const app = new Hono().post("/chat", lockRoute(fixture.name(), { store }), broken, (c) =>
      streamText(c, () => pause(3000)),
    );
    const send = async () => (await app.request("/chat", { method: "POST" })).status;
    expect([await send(), await send()]).toEqual([502, 409]);
    await vi.waitFor(async () => expect(await send()).toBe(502), PATIENCE);
    await pause(3000);
  });

  it.each<[string, () => Response | Promise<Response>]>([
    [
      "fails while being sent",
      () => new Response(new ReadableStream({ start: (body) => body.error(new Error("cut")) })),
    ],
    [
      "was already read",
      async () => {
        const answer = Response.json({ paid: true });
        await answer.text();
        return answer;
      },
    ],
  ])("a retry doesn't rerun the handler if its response body %s", async (_what, answer) => {
    const { hono, runs, send } = payments((guard) => [guard], answer);
    hono.onError((error, c) => (error instanceof HTTPException ? error.getResponse() : c.text("sorry", 500)));
    await send();
    expect([200, 409]).toContain((await send()).status);
    expect(runs.count).toBe(1);
  });

  it("the handler runs once and its response is replayed if idempotency() is registered twice", async () => {
    const { runs, send } = payments((guard) => [guard, guard]);
    expect((await send()).status).toBe(201);
    expect([(await send()).headers.get("idempotent-replayed"), runs.count]).toEqual(["true", 1]);
  });

  it("a second idempotency() returns 400 if its own key option returns undefined", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const signed = idempotency({ store, key: () => undefined }) as MiddlewareHandler;
    const { runs, send } = payments((guard) => [guard, signed]);
    expect([await summarizeError(await send()), runs.count]).toEqual(["400 key-missing", 0]);
  });

  it("a second idempotency() returns 401 if its own scope option returns undefined", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const forAdmins = idempotency({ store, scope: () => undefined }) as MiddlewareHandler;
    const { runs, send } = payments((guard) => [guard, forAdmins]);
    expect([await summarizeError(await send()), runs.count]).toEqual(["401 caller-unknown", 0]);
  });

  it("a timeout combined with the handler in every() doesn't release the key, even with a catch-all route", async () => {
    const store = restStore({ url: fixture.gateway.url, token: TOKEN });
    const pay = vi.fn(() => pause(600).then(() => new Response("paid")));
    const app = new Hono().post(
      "/pay",
      idempotency({ store }),
      every(timeout(200, new HTTPException(408)), pay),
    );
    app.all("*", (c) => c.text("no such page", 404));
    const request = { method: "POST", headers: headersForAnn() };
    for (let i = 0; i < 2; i++) await app.request("/pay", request);
    expect(pay).toHaveBeenCalledOnce();
  });

  it("a retry doesn't rerun the handler if middleware inside the same every() throws after the handler ran", async () => {
    const fails: MiddlewareHandler = async (_, next) => {
      await next();
      throw new Error("the bank hung up");
    };
    const { hono, runs, send } = payments((guard) => [every(guard, fails)]);
    hono.onError((error, c) =>
      error instanceof HTTPException ? error.getResponse() : c.text(error.message, 500),
    );
    expect(await (await send()).text()).toBe("the bank hung up");
    expect(await summarizeError(await send())).toBe("409 answer-not-kept");
    expect(runs.count).toBe(1);
  });

  it("a retry doesn't rerun the handler if lockRoute lost its lock during the first run", async () => {
    const locks = { acquire: (name: string) => fixture.client().locks.acquire(name) };
    const name = fixture.name();
    const { runs, send } = payments(
      (guard) => [cors(), guard, lockRoute(name, { locks })],
      async (c) => {
        await fixture.client().locks.forceRelease(name);
        await c
          .get("lease")
          .extend()
          .catch(() => {});
        return c.json({ paid: true }, 201);
      },
    );
    const lost = await send();
    expect(lost.headers.get("access-control-allow-origin")).toBe("*");
    expect(await summarizeError(lost)).toBe("503 lost, retry after 1 s");
    expect(await summarizeError(await send())).toBe("409 answer-not-kept");
    expect(runs.count).toBe(1);
  });

  it("replayed and error responses have CORS headers if cors() comes before idempotency()", async () => {
    const origin = { headers: { origin: "https://shop.example" } };
    const { hono, network, send } = payments((guard) => [cors({ origin: "https://shop.example" }), guard]);
    hono.onError((error, c) => (error instanceof HTTPException ? error.getResponse() : c.text("", 500)));
    const allowed = (answer: Response) => [answer.status, answer.headers.get("access-control-allow-origin")];
    expect(allowed(await send(origin))).toEqual([201, "https://shop.example"]);
    expect(allowed(await send(origin))).toEqual([201, "https://shop.example"]);
    expect(allowed(await send({ ...origin, body: "11" }))).toEqual([422, "https://shop.example"]);
    const noKey = { headers: { ...origin.headers, "idempotency-key": "" } };
    expect(allowed(await send(noKey))).toEqual([400, "https://shop.example"]);
    network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    expect(allowed(await send(origin))).toEqual([503, "https://shop.example"]);
    network.clear();
  });

  it("a retry doesn't rerun the handler if the Worker was terminated after sending a 504", async () => {
    const ctx = { waitUntil: vi.fn(), passThroughOnException() {}, props: {} } as never;
    const options = { ttlMs: 1000, timeoutMs: 500 };
    const worker = payments(
      (guard) => [guard],
      () => new Promise(() => {}),
      options,
    );
    expect((await worker.send({}, ctx)).status).toBe(504);
    worker.network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    const other = createPaymentApp(fixture, { runs: worker.runs });
    const retry = async () => summarizeError(await other.send({ key: worker.key }));
    await vi.waitFor(async () => expect(await retry()).toBe("409 answer-not-kept"), PATIENCE);
    expect(worker.runs.count).toBe(1);
  });
});

/** A timeout that returns a response, unlike Hono's, which throws. */
const racing: MiddlewareHandler = async (c, next) => {
  const slow = pause(500).then(() => c.text("slow", 504));
  return await Promise.race([next(), slow]);
};
