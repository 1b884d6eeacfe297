import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { cronCommands } from "../../packages/sdk/client/cron/index.ts";
import { createCronOver } from "../../packages/sdk/cron/index.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

// Servers upgrade first, so clients must handle responses from newer versions.

type Json = Record<string, unknown>;

/** Adds an unknown field to every object in a response, except caller metadata. */
function extended(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(extended);
  if (typeof value !== "object" || value === null) return value;
  const fields = Object.entries(value).map(([name, inner]) => [
    name,
    name === "metadata" ? inner : extended(inner),
  ]);
  return { ...Object.fromEntries(fields), future: { kind: "unknown" } };
}

function changing(change: (answer: Json, path: string) => unknown): typeof fetch {
  return async (input, init) => {
    const response = await fetch(input, init);
    const { status, headers, body } = response;
    const type = headers.get("content-type") ?? "";
    if (type.includes("event-stream") && body) {
      const first = new TextEncoder().encode('event: future\ndata: {"a":1}\nretry: 5\n\n');
      const events = new TransformStream<Uint8Array, Uint8Array>({
        start: (controller) => controller.enqueue(first),
      });
      return new Response(body.pipeThrough(events), { status, headers });
    }
    const text = await response.text();
    if (!type.includes("json")) return new Response(text === "" ? null : text, { status, headers });
    const changed = change(JSON.parse(text) as Json, new URL(String(input)).pathname);
    return new Response(JSON.stringify(changed), { status, headers });
  };
}

describe("a client connected to a newer version of the service", () => {
  let service: RunningService;
  beforeAll(async () => {
    service = await startService();
  });
  afterAll(() => service?.[Symbol.asyncDispose]());

  it("ignores unknown fields and events", async () => {
    const { client } = service.client({ fetch: changing(extended), timeoutMs: 10_000 });
    const name = service.name();
    const lease = await client.acquire(name, { metadata: { job: "a" } });
    expect(await client.tryAcquire(name)).toBeNull();
    const waiting = client.acquire(name, { waitMs: 15_000 });
    await vi.waitFor(async () => expect((await client.inspect(name)).waiting).toBe(1), 10_000);
    const { holders } = await client.inspect(name);
    expect(holders).toMatchObject([{ fence: lease.fence, metadata: { job: "a" } }]);
    expect(Object.keys(holders[0] ?? {})).not.toContain("future");
    expect(await lease.extend()).toBeGreaterThan(0);
    expect(await lease.release()).toBe("released");
    const next = await waiting;
    expect(next.fence).toBeGreaterThan(lease.fence);
    expect((await client.list({ prefix: name })).locks).toMatchObject([{ name }]);
    expect(await client.forceRelease(name)).toBe(true);
    expect(await client.latch(service.name(), { count: 2, keepMs: 3_600_000 }).countDown()).toBe(1);

    const cron = createCronOver({ commands: cronCommands(client), locks: client });
    const job = service.name();
    expect(await cron.run({ job, occurrence: "a" }, () => 42)).toMatchObject({
      outcome: "ran",
      recorded: true,
    });
    expect(await cron.run({ job, occurrence: "a" }, () => 43)).toMatchObject({
      why: "succeeded",
      result: 42,
    });
  });

  it("rejects with unavailable and doesn't run a cron job if the service returns an unknown state", async () => {
    const fetch = changing((answer, path) =>
      path === "/v1/tasks/begin" ? { ...answer, state: "merged" } : answer,
    );
    const { client } = service.client({ fetch, retry: { retries: 1, minDelayMs: 5, maxDelayMs: 5 } });
    const cron = createCronOver({ commands: cronCommands(client), locks: client });
    const work = vi.fn();
    await expect(cron.run({ job: service.name(), occurrence: "a" }, work)).rejects.toMatchObject({
      code: "unavailable",
    });
    expect(work).not.toHaveBeenCalled();
  });

  it("reports a 503 with an unknown error code as unavailable, and includes its title", async () => {
    const problem = {
      code: "moved-on",
      type: "urn:holdfast:problem:moved-on",
      title: "The region has moved on",
    };
    const { client } = service.client({
      fetch: async () => Response.json(problem, { status: 503 }),
      retry: { retries: 1, minDelayMs: 5, maxDelayMs: 5 },
    });
    await expect(client.tryAcquire(service.name())).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringContaining("HTTP 503 (The region has moved on)"),
    });
  });
});
