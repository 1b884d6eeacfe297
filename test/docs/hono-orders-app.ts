import type { Hono } from "hono";
import { vi } from "vitest";
import { MINUTE_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { loadSample } from "./recipe-helpers.ts";

/** The Hono guide's sample, with a handler that calls `work` and a lock that uses `lockOptions`. */
export const startSlowOrders = await loadSample("service-hono-timeout", {
  "return c.json": "await work(); return c.json",
  'orders:${c.get("tenantId")}:${c.get("userId")}`': "$&, lockOptions",
  "timeoutMs: 10_000": "$&, lockAtMostForMs: lockOptions.maxHoldMs",
});

export const post = (app: Hono, url: string, key = "order-42", order: object = { item: "book" }) =>
  app.request(url, {
    method: "POST",
    headers: { "content-type": "application/json", "idempotency-key": key },
    body: JSON.stringify(order),
  });

export const DAY_LONG_LOCK = { maxHoldMs: 24 * 60 * MINUTE_MS, ttlMs: 60 * MINUTE_MS };

/** Sends a second order after the first one's handler has run for `minutes`. Returns how many handlers started. */
export async function countRunsWithSecondOrder(minutes: number, lockOptions: object): Promise<number> {
  const handlers = Promise.withResolvers<void>();
  const work = vi.fn(() => handlers.promise);
  const { app } = await startSlowOrders({ modules: {}, globals: { work, lockOptions } });
  const first = post(app, "/orders", "order-41");
  await sleep(minutes * MINUTE_MS);
  await Promise.all([first, post(app, "/orders")]);
  handlers.resolve();
  return work.mock.calls.length;
}
