import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { HTTPException } from "hono/http-exception";
import { stream } from "hono/streaming";
import { timeout } from "hono/timeout";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { byToken, callerOf } from "./payment-app.ts";

// Middleware may roll back a request that timed out, so a retry must never get the handler's late success.

const timeoutMs = 1000;
const NOT_KEPT = "409 answer-not-kept";
const throw408 = timeout(timeoutMs, () => new HTTPException(408, { message: "too slow" }));
const throw503 = timeout(timeoutMs, () => new HTTPException(503, { message: "too slow" }));
const returnAfterTimeout =
  (status: number): MiddlewareHandler =>
  (_, next) =>
    Promise.race([next(), sleep(timeoutMs).then(() => new Response("too slow", { status }))]);

onEveryEngine("a retry after a timeout in Hono", (fixture) => {
  const guard = (options = {}) =>
    idempotency({
      store: restStore({ url: fixture.gateway.url, token: TOKEN }),
      scope: byToken,
      ...options,
    }) as MiddlewareHandler;

  function createCaller(middleware: MiddlewareHandler[], handler: (c: Context) => unknown) {
    return callerOf(new Hono().post("/pay", ...([...middleware, handler] as unknown as [Handler])).fetch);
  }

  /** Retries once the first handler has outlasted the timeout and finished. */
  async function retryAfterTimeout(middleware: MiddlewareHandler[]) {
    const respond = async (c: Context) => c.text("paid", 201);
    const pay = vi.fn(respond).mockImplementationOnce((c) => sleep(2 * timeoutMs).then(() => respond(c)));
    const send = createCaller(middleware, pay);
    expect(await send()).toMatch(/^(408|503|504) /);
    await sleep(2 * timeoutMs);
    return { summary: await send(), runs: pay.mock.calls.length };
  }

  it.each<[string, () => MiddlewareHandler[], string]>([
    ["timeoutMs", () => [guard({ timeoutMs })], NOT_KEPT],
    ["an earlier timeout()", () => [timeout(timeoutMs), guard()], NOT_KEPT],
    ["a later timeout()", () => [guard(), timeout(timeoutMs)], NOT_KEPT],
    ["a timeout() in the same every()", () => [every(guard(), timeout(timeoutMs))], NOT_KEPT],
    ["a later timeout() that throws a 408", () => [guard(), throw408], NOT_KEPT],
    ["a later timeout() that throws a 503", () => [guard(), throw503], "503 too slow (replayed)"],
    ["an earlier timeout() that throws a 503", () => [throw503, guard()], NOT_KEPT],
    ["an earlier handwritten timeout", () => [returnAfterTimeout(408), guard()], NOT_KEPT],
    ["a later handwritten timeout", () => [guard(), returnAfterTimeout(503)], "503 too slow (replayed)"],
  ])("doesn't run the handler or get its late success after %s", async (_, createMiddleware, summary) => {
    expect(await retryAfterTimeout(createMiddleware())).toEqual({ summary, runs: 1 });
  });

  it.each([408, 504] as const)("gets 409 if the handler itself threw a %i", async (status) => {
    const send = createCaller([guard()], () => Promise.reject(new HTTPException(status, { message: "no" })));
    expect([await send(), await send()]).toEqual([`${status} no`, NOT_KEPT]);
  });

  it("gets 409 after timeoutMs, even if onError replaced the 504 with an empty 400", async () => {
    const finish = gate();
    const app = new Hono().onError((error, c) =>
      error instanceof HTTPException && error.status !== 504 ? error.getResponse() : c.body(null, 400),
    );
    app.post("/pay", guard({ timeoutMs, waitMs: 10_000 }), (c) => finish.opened.then(() => c.text("paid")));
    const send = callerOf(app.fetch);
    expect(await send()).toBe("400 ");
    finish.open();
    expect(await send()).toBe(NOT_KEPT);
  });

  it("gets 409 in-progress while the handler is still running after timeoutMs", async () => {
    const finish = gate();
    const send = createCaller([guard({ timeoutMs })], (c) => finish.opened.then(() => c.text("paid")));
    expect([await send(), await send()]).toEqual(["504 timeout", "409 in-progress"]);
    finish.open();
    await expect.poll(send, { timeout: 5000 }).toBe(NOT_KEPT);
  });

  it.each<[string, () => MiddlewareHandler[]]>([
    ["timeoutMs", () => [guard({ timeoutMs })]],
    ["an earlier timeout()", () => [timeout(timeoutMs), guard()]],
  ])(
    "gets 409 if %s fires in slow middleware after the handler has succeeded",
    async (_, createMiddleware) => {
      const commitSlowly: MiddlewareHandler = (_, next) => next().finally(() => sleep(2 * timeoutMs));
      const send = createCaller([...createMiddleware(), commitSlowly], (c) => c.text("paid", 201));
      expect(await send()).toMatch(/^504 /);
      await sleep(2 * timeoutMs);
      expect(await send()).toBe(NOT_KEPT);
    },
  );

  it("gets 409 if earlier middleware throws while the body is being stored", async () => {
    const finish = gate();
    const failToCommit: MiddlewareHandler = (c, next) =>
      c.req.header("x-retry")
        ? next()
        : next().then(() => Promise.reject(new HTTPException(500, { message: "not saved" })));
    const send = createCaller([failToCommit, guard({ waitMs: 10_000 })], (c) =>
      stream(c, () => finish.opened),
    );
    expect(await send()).toBe("500 not saved");
    finish.open();
    expect(await send({ headers: { "x-retry": "1" } })).toBe(NOT_KEPT);
  });

  describe.each([408, 503, 504])("that sent a %i", (status) => {
    it("doesn't run the handler if remember rejects only that status", async () => {
      const remember = (response: Response) => response.status !== status;
      expect(await retryAfterTimeout([guard({ remember }), returnAfterTimeout(status)])).toEqual({
        summary: `${status} too slow (replayed)`,
        runs: 1,
      });
    });

    it("runs the handler if remember also rejects a 500", async () => {
      const remember = ({ ok }: Response) => ok;
      expect(await retryAfterTimeout([guard({ remember }), returnAfterTimeout(status)])).toEqual({
        summary: "201 paid",
        runs: 2,
      });
    });
  });

  it("runs the handler if the request timed out while it waited for the key", async () => {
    const [finish, pay] = [gate(), vi.fn((c: Context): unknown => c.text("paid", 201))];
    pay.mockImplementationOnce(async (c) => {
      await finish.opened;
      c.var.idempotency.release();
      return c.text("not now", 429);
    });
    const send = createCaller([timeout(timeoutMs), guard({ waitMs: 20_000 })], pay);
    expect(await Promise.all([send(), send()])).toEqual(["504 Gateway Timeout", "504 Gateway Timeout"]);
    finish.open();
    await sleep(3000);
    expect(pay).toHaveBeenCalledOnce();
    expect(await send()).toBe("201 paid");
  });

  it("doesn't start the handler again if slow middleware starts it after a timeout inside every()", async () => {
    const [timedOut, pay] = [gate(), vi.fn((c: Context) => c.text("paid"))];
    const send = createCaller([every(guard(), throw408, (_, next) => timedOut.opened.then(next))], pay);
    expect(await send()).toBe("408 too slow");
    timedOut.open();
    await vi.waitFor(() => expect(pay).toHaveBeenCalled());
    expect([await send(), pay.mock.calls.length]).toEqual([NOT_KEPT, 1]);
  });
});
