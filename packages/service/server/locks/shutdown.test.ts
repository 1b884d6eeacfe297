import type { Hono } from "hono";
import { expect, test, vi } from "vitest";
import { lockService } from "../app/lock-service.ts";
import type { ServiceEvent } from "../options/service-events.ts";
import { createExecutionContext, expectProblem, OPERATOR_KEY, send, testService } from "../test-service.ts";

const service = testService();

test("on shutdown, a waiting acquire gets 503 immediately and can keep its queue position on another instance", async () => {
  const options = service.options();
  const stopping = new AbortController();
  const events: string[] = [];
  const onEvent = ({ type }: ServiceEvent) => void events.push(type);
  const app: Hono = lockService({ ...options, stopping: stopping.signal, onEvent });
  const other: Hono = lockService(options);
  const acquire = (to: Hono, body: object) => send(to, "POST", "/v1/locks/a/acquire", { body });
  const { lease } = (await acquire(app, {})).json;
  const named = { waitMs: 20_000, attemptId: "attempt-of-a-client", owner: "owner-of-the-client" };
  const waits = [acquire(app, named), acquire(app, { waitMs: 20_000 })];
  const waiting = async () => (await send(other, "GET", "/v1/locks/a")).json.waiting;
  await vi.waitFor(async () => expect(await waiting()).toBe(2), 10_000);

  const stoppedAt = performance.now();
  stopping.abort();
  for (const answer of await Promise.all(waits)) {
    expectProblem(answer, 503, "stopping");
    expect(answer.headers.get("retry-after")).toBe("1");
  }
  expect(performance.now() - stoppedAt).toBeLessThan(1000);
  expect((await app.request("/healthz")).status).toBe(503);
  service.gateway.faults.inject({ action: "status", status: 500, times: 100 });
  expect((await app.request("/livez")).status).toBe(200);
  service.gateway.faults.clear();
  // A graceful shutdown shouldn't log the interrupted requests as failures.
  expect(events).toContain("request");
  expect(events).not.toContain("trouble");

  // The client that sent an attempt ID keeps its queue position.
  await vi.waitFor(async () => expect(await waiting()).toBe(1), 10_000);
  const again = acquire(other, named);
  await send(app, "POST", "/v1/locks/a/release", { body: { owner: lease.owner } });
  expect((await again).status).toBe(200);
});

test("/healthz caches its store check, and returns 503 soon after the store stops responding", async () => {
  const app: Hono = lockService(service.options());
  const health = () => send(app, "GET", "/healthz", { token: null });
  const before = await service.gateway.meter.read();
  for (let i = 0; i < 20; i++) expect(await health()).toMatchObject({ status: 200, json: { status: "ok" } });
  expect((await service.gateway.meter.read()).requests - before.requests).toBeLessThan(20);
  service.gateway.faults.inject({ action: "hang", times: Number.POSITIVE_INFINITY });
  await vi.waitFor(async () => expectProblem(await health(), 503, "unavailable"), 7000);
  service.gateway.faults.clear();
});

test("an instance that is shutting down starts no background work", async () => {
  const webhooks = [{ url: service.gateway.url, secret: OPERATOR_KEY }];
  const alerts = { dashboardUrl: "https://locks.example.com", webhooks, allowInside: true };
  const options = { ...service.options(), alerts };
  const asked = async (more: object) => {
    const works: Promise<unknown>[] = [];
    await lockService({ ...options, ...more }).request("/healthz", {}, {}, createExecutionContext(works));
    return works.length;
  };
  expect(await asked({ stopping: AbortSignal.abort() })).toBe(0);
  expect(await asked({})).toBe(1);
});
