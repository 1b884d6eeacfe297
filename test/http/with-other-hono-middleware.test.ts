import type { MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { cors } from "hono/cors";
import { HTTPException } from "hono/http-exception";
import { validator } from "hono/validator";
import { expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { type AppOptions, byToken, createPaymentApp, summarize, summarizeError } from "./payment-app.ts";

type Around = NonNullable<AppOptions["around"]>;

const validate = validator("json", (body, c) => (body.bad ? c.text("bad", 400) : body)) as MiddlewareHandler;
const PATIENCE = { timeout: 15_000, interval: 250 };

onEveryEngine("idempotency() combined with other Hono middleware", (fixture) => {
  const payments = (
    around: Around,
    work: AppOptions["work"] = (c) => c.json({ paid: true }, 201),
    options: AppOptions["options"] = {},
  ) => createPaymentApp(fixture, { around, work, options });

  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });

  it.each<[string, Around, number[]]>([
    [
      "accepts a corrected request if a validator comes before",
      (guard) => [validate, guard],
      [400, 201, 201],
    ],
    ["rejects a corrected request if a validator comes after", (guard) => [guard, validate], [400, 422, 422]],
  ])("a route %s idempotency()", async (_, around, statuses) => {
    const { send } = payments(around);
    const responses = [await send({ body: '{"bad":true}' }), await send(), await send()];
    expect(responses.map(({ status }) => status)).toEqual(statuses);
  });

  it("a retry gets the response as later middleware changed it", async () => {
    const redact: MiddlewareHandler = async (c, next) => {
      await next();
      c.res = new Response((await c.res.text()).replace("secret", "***"), c.res);
    };
    const { send } = payments(
      (guard) => [guard, redact],
      (c) => c.text("saved secret", 201),
    );
    expect([await summarize(await send()), await summarize(await send())]).toEqual([
      "201 saved ***",
      "201 saved *** (replayed)",
    ]);
  });

  it.each([
    [201, "409 answer-not-kept"],
    [303, "409 answer-not-kept"],
    [402, "402 done (replayed)"],
  ] as const)("a retry after a %i with c.error set gets %s", async (status, retried) => {
    const { send, runs } = payments(
      (guard) => [guard],
      (c) => {
        c.error = new Error("The transaction will be rolled back.");
        return c.text("done", status);
      },
    );
    expect([(await send()).status, await summarize(await send()), runs.count]).toEqual([status, retried, 1]);
  });

  it("a retry gets the error instead of the handler's success if later middleware fails to commit", async () => {
    const failToCommit: MiddlewareHandler = (_, next) =>
      next().then(() => Promise.reject(new Error("not saved")));
    const { hono, send, runs } = payments((guard) => [guard, failToCommit]);
    hono.onError((error, c) => c.text(error.message, 500));
    await send();
    expect([await summarize(await send()), runs.count]).toEqual(["500 not saved (replayed)", 1]);
  });

  it.each([
    ["runs the handler again after an HTTPException", new HTTPException(429), 2],
    ["doesn't run the handler again after another error", new Error("The mail provider is busy."), 1],
  ])("a retry %s if onError sends a 429, which remember doesn't store", async (_, error, runCount) => {
    const { hono, send, runs } = payments(
      (guard) => [guard],
      () => Promise.reject(error),
      { remember: ({ status }) => status !== 429 },
    );
    hono.onError((_, c) => c.text("slow down", 429));
    expect([(await send()).status, (await send()).status, runs.count]).toEqual([429, 429, runCount]);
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

  it.each(["before", "after"])(
    "slow logging middleware %s idempotency() can read the response body",
    async (where) => {
      const logged: string[] = [];
      const audit: MiddlewareHandler = async (c, next) => {
        await next();
        if (c.finalized) logged.push(await c.res.clone().text());
        await sleep(20);
      };
      const { send } = payments((guard) => (where === "before" ? [audit, guard] : [guard, audit]));
      const response = await send();
      expect([response.status, await response.text()]).toEqual([201, '{"paid":true}']);
      expect(logged).toEqual(['{"paid":true}']);
    },
  );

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
    expect(await summarizeError(await send())).toBe("409 answer-not-kept");
    expect(runs.count).toBe(1);
  });

  it("the handler runs once and its response is replayed if idempotency() is registered twice", async () => {
    const { runs, send } = payments((guard) => [guard, guard]);
    expect((await send()).status).toBe(201);
    expect([(await send()).headers.get("idempotent-replayed"), runs.count]).toEqual(["true", 1]);
  });

  it("a second idempotency() returns 400 if its own key option returns undefined", async () => {
    const signed = idempotency({ store: store(), scope: byToken, key: () => undefined }) as MiddlewareHandler;
    const { runs, send } = payments((guard) => [guard, signed]);
    expect([await summarizeError(await send()), runs.count]).toEqual(["400 key-missing", 0]);
  });

  it("a second idempotency() returns 401 if its own scope option returns undefined", async () => {
    const forAdmins = idempotency({ store: store(), scope: () => undefined }) as MiddlewareHandler;
    const { runs, send } = payments((guard) => [guard, forAdmins]);
    expect([await summarizeError(await send()), runs.count]).toEqual(["401 caller-unknown", 0]);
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
