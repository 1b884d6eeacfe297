import type { Hono } from "hono";
import { expect, test, vi } from "vitest";
import { createClient } from "../../packages/sdk/client/index.ts";
import type { AcksOptions } from "../../packages/sdk/core/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import {
  expectProblem,
  OPERATOR_KEY,
  send,
  testService,
} from "../../packages/service/server/test-service.ts";

// Tests the lock service on a database with no replicas, so writes are never acknowledged.

const service = testService();

function serviceWith(acks?: AcksOptions) {
  const options = { ...service.options(), namespace: "acks", history: false, ...(acks && { acks }) } as const;
  const app: Hono = lockService(options);
  const paths: string[] = [];
  const client = () =>
    createClient({
      url: "http://locks.example",
      token: OPERATOR_KEY,
      fetch: async (input, init) => {
        paths.push(new URL(String(input)).pathname);
        return app.request(String(input), init);
      },
    });
  const metrics = async () => {
    const { text } = await send(app, "GET", "/metrics");
    return Number(/^holdfast_under_replicated_total (\d+)$/m.exec(text)?.[1]);
  };
  return { app, client, metrics, paths };
}

test("acquire returns 503 under-replicated and releases the lock if too few replicas acknowledge the write", async () => {
  const { app, client } = serviceWith({ replicas: 1, timeoutMs: 50 });
  const body = { waitMs: 0, ttlMs: 60_000 };
  const answer = await send(app, "POST", "/v1/locks/strict/acquire", { body });
  expectProblem(answer, 503, "under-replicated");
  expect(answer.json.detail).toContain("0 of 1 replicas");
  await using strict = client();
  const asked = performance.now();
  await expect(strict.acquire("strict", { ttlMs: 60_000 })).rejects.toMatchObject({
    code: "unavailable",
    message: expect.stringContaining("Too few replicas"),
  });
  expect(performance.now() - asked, "without waiting until waitMs is over").toBeLessThan(5000);
  await using plain = serviceWith().client();
  await vi.waitFor(async () => expect(await plain.tryAcquire("strict")).not.toBeNull(), 5000);
});

test("a waiter notified that it has the lock acquires it again so that replica acknowledgments are checked", async () => {
  const warning = serviceWith({ replicas: 1, timeoutMs: 50, onTooFew: "warn" });
  await using holder = warning.client();
  await using waiter = warning.client();
  const lease = await holder.acquire("told", { ttlMs: 60_000 });
  const waiting = waiter.acquire("told", { waitMs: 20_000, ttlMs: 60_000 });
  const asks = () => warning.paths.filter((path) => path.endsWith("/acquire")).length;
  // The client has joined the queue, subscribed, and checked once for a missed grant.
  await vi.waitFor(() => {
    expect(warning.paths).toContain("/v1/wake-ups");
    expect(asks()).toBeGreaterThanOrEqual(3);
  }, 5000);
  const before = await warning.metrics();
  await lease.release();
  const next = await waiting;
  expect(await warning.metrics()).toBeGreaterThan(before);
  expect(next.fence).toBeGreaterThan(lease.fence);
});

test("lockService throws an error that names HOLDFAST_ACKS if the acks option is invalid", () => {
  expect(() => serviceWith({ replicas: 0, timeoutMs: 50 })).toThrow("acks (HOLDFAST_ACKS)");
});
