import { type Context, Hono } from "hono";
import { streamText } from "hono/streaming";
import { expect, it, vi } from "vitest";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { createExecutionContext } from "../../packages/service/server/test-service.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import {
  type AppOptions,
  busyApp,
  byToken,
  createPaymentApp,
  headersForAnn,
  type RequestSpec,
  summarizeError,
} from "./payment-app.ts";

const SHORT = { ttlMs: 800, waitMs: 0 };
const isEval = (commands: readonly (readonly string[])[]) => /^EVAL/i.test(commands[0]?.[0] ?? "");

onEveryEngine("a request with an Idempotency-Key when failures occur", (fixture) => {
  it("P3 runs the handler exactly once, no matter which reply from the store is lost", async () => {
    const calm = createPaymentApp(fixture);
    await calm.send();
    const requests = calm.network.requests.filter(({ commands }) => isEval(commands)).length;
    expect(requests).toBeGreaterThanOrEqual(2);
    for (let lost = 0; lost < requests; lost++) {
      const app = createPaymentApp(fixture);
      let seen = 0;
      app.network.fail({ action: "drop-reply", when: (commands) => isEval(commands) && seen++ === lost });
      const [first, second] = [await app.send(), await app.send()];
      expect([lost, first.status, second.status, app.runs.count]).toEqual([lost, 201, 201, 1]);
    }
  });

  it("gets 503 without running the handler if the store is unreachable", async () => {
    const app = createPaymentApp(fixture);
    app.network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    expect(await summarizeError(await app.send())).toBe("503 unavailable, retry after 1 s");
    expect(app.runs.count).toBe(0);
    app.network.clear();
    expect((await app.send()).status).toBe(201);
  });

  /** Simulates a crash: the process loses its store mid-request, and the key's lease expires. */
  async function afterCrash(options: AppOptions["options"]) {
    const runs = { count: 0 };
    const crashed = await busyApp(fixture, { runs, options: { ...SHORT, ...options } });
    crashed.network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    const other = createPaymentApp(fixture, { runs, options: { ...SHORT, ...options } });
    const retry = (request?: RequestSpec) => other.send({ key: crashed.key, ...request });
    expect(await summarizeError(await retry())).toBe("409 in-progress, retry after 1 s");
    await new Promise((resolve) => setTimeout(resolve, SHORT.ttlMs + 100));
    return { runs, retry };
  }

  it("gets 409 answer-not-kept on retry after a crash, without rerunning the handler", async () => {
    const { runs, retry } = await afterCrash({});
    expect(await summarizeError(await retry({ body: "[]" }))).toBe("422 key-reused");
    for (let i = 0; i < 2; i++) expect(await summarizeError(await retry())).toBe("409 answer-not-kept");
    expect(runs.count).toBe(1);
  });

  it("reruns the handler after a crash if the remember option doesn't store failures", async () => {
    const { runs, retry } = await afterCrash({ remember: ({ ok }) => ok });
    expect([(await retry()).status, runs.count]).toEqual([201, 2]);
  });

  it("gets 409 answer-not-kept on retry if the handler ran longer than lockAtMostForMs", async () => {
    const app = await busyApp(fixture, { options: { lockAtMostForMs: 1000 } });
    expect(await summarizeError(await app.first)).toBe("503 lost, retry after 1 s");
    expect(await summarizeError(await app.send())).toBe("409 answer-not-kept");
    expect(app.runs.count).toBe(1);
    app.open();
  });

  it("keeps running after the client disconnects, and a retry gets the response", async () => {
    const caller = new AbortController();
    const work: AppOptions["work"] = (c, run) =>
      c.json({ aborted: run?.signal.aborted, key: run?.key, fence: typeof run?.fence });
    const app = await busyApp(fixture, { work }, { signal: caller.signal });
    caller.abort();
    app.open();
    await app.first.catch(() => {});
    const again = await app.send();
    expect(await again.json()).toEqual({ aborted: false, key: app.key.slice(1, -1), fence: "number" });
    expect(app.runs.count).toBe(1);
  });

  it("stops waiting for the original request and gets 499 if the client disconnects", async () => {
    const app = await busyApp(fixture, { options: { waitMs: 60_000 } });
    const caller = new AbortController();
    const second = app.send({ signal: caller.signal });
    await vi.waitFor(
      () => expect(app.network.requests.some(({ url }) => url.includes("subscribe"))).toBe(true),
      5000,
    );
    caller.abort(new Error("hung up"));
    expect((await second).status).toBe(499);
    app.open();
    expect(await (await app.first).text()).toBe("done");
  });
});

onEveryEngine("when the store stops responding after the handler has done its work", (fixture) => {
  /** The handler cuts the connection to the store just before returning. */
  function appWith() {
    const network = faultyFetch();
    const store = restStore({ url: fixture.gateway.url, token: TOKEN, fetch: network.fetch });
    const silence = () => network.fail({ action: "hang", times: Number.POSITIVE_INFINITY });
    const app = new Hono();
    const runs = { count: 0 };
    const answer = (status: 201 | 409) => (c: Context) => {
      silence();
      return c.json({ run: ++runs.count }, status);
    };
    app.post("/once", idempotency({ store, scope: byToken }), answer(201));
    app.post("/once/released", idempotency({ store, scope: byToken }), (c: Context) => {
      c.var.idempotency?.release();
      return answer(409)(c);
    });
    app.post("/alone", lockRoute("alone", { store }, answer(201)));
    app.post(
      "/streamed",
      lockRoute("streamed", { store }, (c) =>
        streamText(c, async (stream) => {
          silence();
          await stream.write(JSON.stringify({ run: ++runs.count }));
        }),
      ),
    );
    const left: Promise<unknown>[] = [];
    const request = { method: "POST", headers: headersForAnn() };
    const post = (path: string) => app.request(path, request, {}, createExecutionContext(left));
    return { post, network, left };
  }

  it.each(["/once", "/once/released", "/alone", "/streamed"])(
    "the client gets the response from %s within a second",
    async (path) => {
      const { post, network } = appWith();
      const startedAt = performance.now();
      expect(await (await post(path)).json()).toEqual({ run: 1 });
      expect(performance.now() - startedAt).toBeLessThan(1000);
      network.clear();
    },
  );

  it("the response is stored and the lock is released after the store recovers", async () => {
    for (const path of ["/once", "/alone"]) {
      const { post, network, left } = appWith();
      await post(path);
      network.clear();
      await Promise.all(left);
      const again = await vi.waitFor(async () => {
        const response = await post(path);
        expect(response.status).toBe(201);
        return response;
      }, 15_000);
      expect(again.headers.get("idempotent-replayed")).toBe(path === "/once" ? "true" : null);
      network.clear();
    }
  });
});
