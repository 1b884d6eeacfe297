import { expect, inject, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createOnce, type OnceRun } from "../../packages/sdk/cron/index.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

onEveryEngine("once() under database and network failures", (f) => {
  /** Starts a call that lasts until `end` is called. */
  async function startCall(key: string, keepForMs = 60_000) {
    const [began, ended] = [gate(), gate()];
    const run = async () => {
      began.open();
      await ended.opened;
      return "first";
    };
    const outcome = cronClient(f).once(key, run, { keepForMs });
    await began.opened;
    return { outcome, end: ended.open };
  }

  /** Creates a client whose commands fail with the error that `refusal` returns. */
  function refusedClient(refusal: () => string | undefined) {
    const refusing: typeof fetch = async (url, init) => {
      const error = String(url).includes("subscribe") ? undefined : refusal();
      return error ? Response.json({ error }, { status: 400 }) : fetch(url, init);
    };
    return createOnce({ store: restStore({ url: f.gateway.url, token: TOKEN, fetch: refusing }) });
  }

  it("drops a result that the database rejects as too large, and doesn't run the function again", async () => {
    const key = f.name();
    const { once, network } = cronClient(f);
    const isLarge = (commands: readonly (readonly string[])[]) => commands.join().length > 100_000;
    network.fail({ action: "status", status: 413, times: Number.POSITIVE_INFINITY, when: isLarge });
    const large = vi.fn(() => "x".repeat(100_000));
    const { result, ...first } = await once(key, large, { ttlMs: 2000 });
    expect(first).toMatchObject({ recorded: true, resultDropped: expect.stringContaining("too large") });
    expect(result).toHaveLength(100_000);
    expect(await once(key, large)).toMatchObject({
      outcome: "remembered",
      resultDropped: expect.any(String),
    });
    expect(large).toHaveBeenCalledOnce();
  });

  it.each(["combined", "separate"])(
    "returns recorded: false but keeps the lock until a delayed result is stored (%s requests)",
    async (mode) => {
      const key = f.name();
      const { once, network } = cronClient(f, mode === "separate" ? { locks: f.client().locks } : {});
      const work = vi.fn(() => {
        network.fail({
          action: "status",
          status: 503,
          times: Number.POSITIVE_INFINITY,
          when: (commands) => commands.join().includes("the-result"),
        });
        return "the-result";
      });
      expect(await once(key, work)).toMatchObject({ outcome: "ran", recorded: false });
      const duplicate = cronClient(f).once(key, work, { waitMs: 20_000 });
      await sleep(1000);
      network.clear();
      expect(await duplicate).toEqual({ outcome: "remembered", result: "the-result" });
      expect(work).toHaveBeenCalledOnce();
    },
  );

  it("reports a run's remainingMs() as the time left on its lease if renewals fail", async () => {
    const { once, network } = cronClient(f);
    const work = async ({ remainingMs }: OnceRun) => {
      network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
      await sleep(3000);
      network.clear();
      return remainingMs();
    };
    const { result } = await once(f.name(), work, { ttlMs: 6000 });
    expect(result).toBeGreaterThan(0);
    expect(result).toBeLessThan(3000);
  });

  it("still reports success if the key is forgotten before the request that stores the result is retried", async () => {
    const key = f.name();
    const other = cronClient(f).once;
    let losesNextReply = false;
    const losing: typeof fetch = async (url, init) => {
      const response = await fetch(url, init);
      if (!losesNextReply || (await response.clone().text()).includes("NOSCRIPT")) return response;
      losesNextReply = false;
      await other.forget(key);
      throw new TypeError("fetch failed");
    };
    const once = createOnce({ store: restStore({ url: f.gateway.url, token: TOKEN, fetch: losing }) });
    const outcome = await once(key, () => {
      losesNextReply = true;
      return "old";
    });
    expect(outcome).toMatchObject({ outcome: "ran", result: "old" });
    expect(await other(key, () => "new")).toMatchObject({ outcome: "ran", result: "new" });
  });

  it("returns the result to a waiting call after READONLY errors during a failover", async () => {
    const key = f.name();
    const { end } = await startCall(key);
    let requests = 0;
    // Fail more requests than the store retries automatically.
    const isReadOnly = () => ++requests > 1 && requests < 8;
    const once = refusedClient(() => (isReadOnly() ? "READONLY this is a replica" : undefined));
    const waiting = once(key, () => "again").catch(String);
    await vi.waitFor(() => expect(requests).toBeGreaterThan(4), 10_000);
    end();
    expect(await waiting).toEqual({ outcome: "remembered", result: "first" });
  });

  it.each([
    [
      "keeps waiting after a LOADING error",
      "LOADING Redis is loading",
      { outcome: "remembered", result: "first" },
    ],
    [
      "keeps waiting after a READONLY error",
      "READONLY this is a replica",
      { outcome: "remembered", result: "first" },
    ],
    ['rejects with code "refused" after an OOM error', "OOM command not allowed", { code: "refused" }],
  ])("with store retries disabled, a waiting call %s", async (_, error, expected) => {
    const key = f.name();
    const { end, outcome } = await startCall(key);
    let requests = 0;
    // The first request finds the key busy, and the second is rejected.
    const refusing: typeof fetch = async (url, init) =>
      !String(url).includes("subscribe") && ++requests === 2
        ? Response.json({ error }, { status: 400 })
        : fetch(url, init);
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: refusing, retry: { retries: 0 } });
    const waiting = createOnce({ store })(key, () => "again").catch((error: unknown) => error);
    await vi.waitFor(() => expect(requests).toBeGreaterThan(1), 10_000);
    end();
    await outcome;
    expect(await waiting).toMatchObject(expected);
  });

  it("retries before the result expires if a waiting call's request fails after it's notified", async () => {
    const key = f.name();
    const { end } = await startCall(key, 1000);
    const { once, network } = cronClient(f);
    const waiting = once(key, () => "again");
    // The waiter has polled, subscribed, and polled again.
    await vi.waitFor(() => expect(network.requests).toHaveLength(3), 10_000);
    network.fail({ action: "status", times: 4 });
    end();
    expect(await waiting).toEqual({ outcome: "remembered", result: "first" });
  });

  it("sends fewer than 25 requests for a waiting call that is notified of 60 failed runs", async () => {
    const key = f.name();
    const { end } = await startCall(key);
    const { once, network } = cronClient(f);
    const waiting = once(key, () => "again");
    await vi.waitFor(() => expect(network.requests).toHaveLength(3), 10_000);
    // Simulate 60 other callers failing in turn. The waiter is notified each time, but finds the lock held again.
    for (let failures = 0; failures < 60; failures++) {
      await f.gateway.command("PUBLISH", `holdfast:latch:once_003a${key}`, "ask");
      await sleep(50);
    }
    end();
    expect(await waiting).toEqual({ outcome: "remembered", result: "first" });
    expect(network.requests.length).toBeGreaterThan(8);
    expect(network.requests.length).toBeLessThan(25);
  });

  it.each([
    ["combined lock and record requests", () => ({})],
    ["separate lock and record requests", () => ({ locks: f.client().locks })],
  ])("with shareFailure, shares the error of a run aborted by lockAtMostForMs (%s)", async (_, optionsOf) => {
    const key = f.name();
    const hangs = vi.fn(
      ({ signal }: OnceRun) =>
        new Promise((__, reject) => signal.addEventListener("abort", () => reject(new Error("no answer")))),
    );
    const call = () =>
      cronClient(f, optionsOf()).once(key, hangs, { lockAtMostForMs: 2000, shareFailure: true });
    const errors = await Promise.all([1, 2, 3].map(() => call().catch(String)));
    expect(errors).toEqual(Array(3).fill("Error: no answer"));
    // The run has about 20 ms to record its error before its lease expires, which a busy machine can miss.
    if (inject("time") === "virtual") expect(hangs).toHaveBeenCalledOnce();
  });
});
