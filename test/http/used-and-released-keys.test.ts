import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { callerOf, headersForAnn } from "./payment-app.ts";
import { type KeyedHandler, LOCKED_WRAPPERS, WRAPPERS, type WrapperOptions } from "./wrappers.ts";

// Once a handler starts, its key is used, unless the app frees it with `release()` or `remember`.

onEveryEngine("a key whose handler has started", (fixture) => {
  describe.each([...WRAPPERS, ...LOCKED_WRAPPERS])("with %s", (_, wrap) => {
    function createRoute(work: KeyedHandler, options: WrapperOptions = {}) {
      const handler = vi.fn(work);
      const route = wrap(handler, {
        store: restStore({ url: fixture.gateway.url, token: TOKEN }),
        ...options,
      });
      return { handler, route, send: callerOf(route) };
    }

    it.each([303, 307, 308, 400, 401, 402, 403, 408, 409, 422, 425, 429, 500, 503, 504])(
      "replays a %i, and rejects a different request",
      async (status) => {
        const { handler, send } = createRoute(() => new Response("charged", { status }));
        expect([await send(), await send({ body: "corrected" }), await send()]).toEqual([
          `${status} charged`,
          "422 key-reused",
          `${status} charged (replayed)`,
        ]);
        expect(handler).toHaveBeenCalledOnce();
      },
    );

    it.each([
      ["omits", 400, null],
      ["omits", 429, null],
      ["omits", 503, null],
      ["keeps", 202, "5"],
      ["keeps", 303, "5"],
    ])("%s Retry-After when it replays a %i", async (_, status, replayedHeader) => {
      const { handler, route } = createRoute(
        () => new Response(null, { status, headers: { "retry-after": "5" } }),
      );
      const init = { method: "POST", headers: headersForAnn() };
      const send = async () => (await route(new Request("http://app/pay", init))).headers.get("retry-after");
      expect([await send(), await send(), handler.mock.calls.length]).toEqual(["5", replayedHeader, 1]);
    });

    it.each([200, 307, 308, 429, 500, 503])(
      "runs a retry if the handler calls release() and sends a %i",
      async (status) => {
        const { handler, send } = createRoute(() => new Response("paid", { status: 201 }));
        handler.mockImplementationOnce((_, run) => {
          run.release();
          return new Response("not now", { status });
        });
        expect([await send(), await send(), await send()]).toEqual([
          `${status} not now`,
          "201 paid",
          "201 paid (replayed)",
        ]);
      },
    );

    it("runs a retry if the handler calls release() and throws", async () => {
      using _error = vi.spyOn(console, "error").mockImplementation(() => {});
      const { handler, send } = createRoute(() => new Response("paid"));
      handler.mockImplementationOnce((_, run) => {
        run.release();
        throw new Error("The bank is closed.");
      });
      await send().catch(() => {});
      expect(await send()).toBe("200 paid");
    });

    it("runs only one of six corrected forms after release()", async () => {
      const { handler, send } = createRoute(
        async (request, run) => {
          if ((await request.text()) === "right") return new Response("paid");
          run.release();
          return new Response("check the form", { status: 422 });
        },
        { waitMs: 10_000 },
      );
      expect(await send({ body: "wrong" })).toBe("422 check the form");
      const summaries = await Promise.all(Array.from({ length: 6 }, () => send({ body: "right" })));
      expect(summaries.sort()).toEqual(["200 paid", ...Array(5).fill("200 paid (replayed)")]);
      expect([await send({ body: "wrong" }), handler.mock.calls.length]).toEqual(["422 key-reused", 2]);
    });

    it("stays in progress after release() until the handler responds", async () => {
      const [released, finish] = [gate(), gate()];
      const { send } = createRoute(async (_, run) => {
        run.release();
        released.open();
        await finish.opened;
        return new Response("not now", { status: 429 });
      });
      const first = send();
      await released.opened;
      expect(await send()).toBe("409 in-progress");
      finish.open();
      expect([await first, await send()]).toEqual(["429 not now", "429 not now"]);
    });

    it("runs a retry if the handler calls release() after timeoutMs", async () => {
      const timedOut = gate();
      const { handler, send } = createRoute(() => new Response("paid"), { timeoutMs: 1000, waitMs: 10_000 });
      handler.mockImplementationOnce(async (_, run) => {
        await timedOut.opened;
        run.release();
        return new Response("not now", { status: 429 });
      });
      expect(await send()).toBe("504 timeout");
      timedOut.open();
      expect(await send()).toBe("200 paid");
    });

    it("stays used if release() comes after the response", async () => {
      const { handler, send } = createRoute(() => new Response("not now", { status: 429 }));
      await send();
      handler.mock.calls[0]?.[1].release();
      expect(await send()).toBe("429 not now (replayed)");
    });

    it("runs a retry only after the errors that remember rejects", async () => {
      const statuses = [429, 402];
      const { send } = createRoute(() => new Response("no", { status: statuses.shift() ?? 200 }), {
        remember: ({ status }) => status !== 429,
      });
      expect([await send(), await send(), await send()]).toEqual(["429 no", "402 no", "402 no (replayed)"]);
    });
  });

  describe.each(WRAPPERS)("with %s", (_, wrap) => {
    it("logs a warning for a late release() only if the key wasn't already released", async () => {
      // Each warning is logged only once per process, so watch the function that remembers them.
      using warnOnce = vi.spyOn(await import("../../packages/sdk/core/warn-once.ts"), "warnOnce");
      const store = restStore({ url: fixture.gateway.url, token: TOKEN });
      const handler = vi.fn<KeyedHandler>(() => new Response());
      handler.mockImplementationOnce((_, run) => new Response(run.release() ?? null));
      const send = callerOf(wrap(handler, { store }));
      await send();
      handler.mock.lastCall?.[1].release();
      expect(warnOnce).not.toHaveBeenCalled();
      await send();
      handler.mock.lastCall?.[1].release();
      expect(warnOnce).toHaveBeenCalledExactlyOnceWith(
        expect.stringContaining("release() came after the response"),
      );
    });
  });
});
