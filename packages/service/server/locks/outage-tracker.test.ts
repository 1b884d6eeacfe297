import type { Hono } from "hono";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { lockService } from "../index.ts";
import { createExecutionContext, OPERATOR_KEY, send, type TestResponse } from "../test-service.ts";

const STORE = "https://away.example.com";
let isAway = true;
let asked: string[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  isAway = true;
  asked = [];
  vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
    // Services from earlier tests may still be cleaning up.
    if (!url.startsWith(STORE)) throw new TypeError("fetch failed");
    const [, digest = ""] = JSON.parse(String(init.body)) as string[];
    asked.push(digest);
    if (isAway) throw new TypeError("fetch failed");
    return Response.json({ result: 1 });
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("cleanup of failed acquires sends at most one request per second in an outage, and finishes within 5 s of recovery", async () => {
  const app: Hono = lockService({
    redis: { url: STORE, token: "token" },
    operatorKey: OPERATOR_KEY,
    history: false,
  });
  let working = 0;
  const waitUntil = (work: Promise<unknown>) => {
    working++;
    void work.finally(() => working--);
  };
  const context = { ...createExecutionContext([]), waitUntil };
  const body = { waitMs: 0, ttlMs: 60_000 };
  const ask = (name: string) => send(app, "POST", `/v1/locks/${name}/acquire`, { body }, context);

  const answers: Promise<TestResponse>[] = [];
  for (let second = 0; second < 20; second++) {
    for (let caller = 0; caller < 10; caller++) answers.push(ask(`${second}-${caller}`));
    await vi.advanceTimersByTimeAsync(1000);
  }
  await vi.advanceTimersByTimeAsync(5000);
  expect(new Set((await Promise.all(answers)).map(({ status }) => status))).toEqual(new Set([503]));

  // With no new calls, all subsequent requests are cleanup.
  expect(working).toBe(200);
  asked = [];
  await vi.advanceTimersByTimeAsync(10_000);
  expect(asked.length).toBeGreaterThanOrEqual(5);
  expect(asked.length).toBeLessThanOrEqual(10);

  isAway = false;
  asked = [];
  await vi.advanceTimersByTimeAsync(5000);
  expect(working).toBe(0);
  expect(asked).toHaveLength(200);
});
