import { connect, type Socket } from "node:net";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { type Gateway, startGateway } from "../../../packages/dev/gateway/index.ts";
import { createClient, watchLocks } from "../../../packages/sdk/client/index.ts";
import { clearBeforeRetry } from "../../support/flush-database-before-retry.ts";
import { type RunningWorker, startWorker } from "../../support/start-built-worker.ts";

const KEY = "test-api-key";
const TOKEN = "test-store-token";
let gateway: Gateway;
let worker: RunningWorker;

beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
  worker = await startWorker({
    UPSTASH_REDIS_REST_URL: gateway.url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    HOLDFAST_API_KEY: KEY,
  });
});
afterAll(async () => {
  await worker?.stop();
  await gateway?.close();
});
clearBeforeRetry(() => gateway);

interface HttpLease {
  owner: string;
  attemptId: string;
  fence: number;
}

const request = (verb: string, name: string, body: unknown, init: RequestInit = {}): Promise<Response> =>
  fetch(`${worker.url}/v1/locks/${encodeURIComponent(name)}/${verb}`, {
    method: "POST",
    headers: { authorization: `Bearer ${KEY}`, "content-type": "application/json", ...init.headers },
    body: JSON.stringify(body),
    ...(init.signal && { signal: init.signal }),
  });

async function acquire(name: string, body: Record<string, unknown> = {}): Promise<HttpLease> {
  const response = await request("acquire", name, { waitMs: 20_000, ...body });
  expect(response.status).toBe(200);
  return ((await response.json()) as { lease: HttpLease }).lease;
}

async function release(name: string, { owner, attemptId }: HttpLease): Promise<void> {
  const response = await request("release", name, { owner, attemptId });
  expect([response.status, await response.json()]).toEqual([200, { outcome: "released" }]);
}

const inspect = async (name: string): Promise<{ held: boolean; waiting: number }> => {
  const url = `${worker.url}/v1/locks/${encodeURIComponent(name)}`;
  const response = await fetch(url, { headers: { authorization: `Bearer ${KEY}` } });
  return (await response.json()) as { held: boolean; waiting: number };
};

test("P3 a client that lost its connection recovers its lease by retrying with the same Idempotency-Key", async () => {
  const first = await acquire("come-back");
  const headers = { "idempotency-key": crypto.randomUUID() };
  const body = { waitMs: 20_000, ttlMs: 60_000 };
  const client = new AbortController();
  const waiting = request("acquire", "come-back", body, { headers, signal: client.signal });
  await vi.waitFor(async () => expect((await inspect("come-back")).waiting).toBe(1), 5000);
  client.abort();
  await expect(waiting).rejects.toThrow();
  await release("come-back", first);
  await vi.waitFor(async () => expect((await inspect("come-back")).held).toBe(true), 5000);

  const response = await request("acquire", "come-back", { waitMs: 0, ttlMs: 60_000 }, { headers });
  expect(response.status).toBe(200);
  const { lease } = (await response.json()) as { lease: HttpLease };
  expect(lease.fence).toBeGreaterThan(first.fence);
  await release("come-back", lease);
});

/** Sends a request over a raw socket so the test can drop the connection, which `fetch` doesn't allow. */
function rawPost(path: string, content: object): Socket {
  const { hostname, port, host } = new URL(worker.url);
  const socket = connect(Number(port), hostname);
  const body = JSON.stringify(content);
  socket.write(
    `POST ${path} HTTP/1.1\r\nHost: ${host}\r\nAuthorization: Bearer ${KEY}\r\n` +
      `Content-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
  );
  socket.on("error", () => {});
  return socket;
}

test("P4 a client that disconnects while waiting doesn't block the next waiter or interrupt other responses", async () => {
  const first = await acquire("hang-up");
  const socket = rawPost("/v1/locks/hang-up/acquire", { waitMs: 20_000 });
  await vi.waitFor(async () => expect((await inspect("hang-up")).waiting).toBe(1), 5000);
  const sentAt = Date.now();
  const behind = acquire("hang-up");
  await vi.waitFor(async () => expect((await inspect("hang-up")).waiting).toBe(2), 5000);
  await vi.waitFor(() => expect(Date.now() - sentAt).toBeGreaterThan(1100), 5000);
  socket.destroy();
  const releasedAt = Date.now();
  await release("hang-up", first);
  const lease = await behind;
  expect(Date.now() - releasedAt).toBeLessThan(2000);
  await release("hang-up", lease);
  expect(await inspect("hang-up")).toMatchObject({ held: false, waiting: 0 });
});

test("the Worker unsubscribes a disconnected client's wake-up stream when a message can't be delivered", async () => {
  const channel = `wake:${"h".repeat(22)}`;
  const listeners = async () =>
    (await gateway.command("PUBSUB", "NUMSUB", `holdfast:${channel}`)) as [string, number];
  const socket = rawPost("/v1/wake-ups", { channel });
  let heard = "";
  socket.on("data", (bytes) => {
    heard += bytes;
  });
  await vi.waitFor(() => expect(heard).toContain("event: open"), 5000);
  expect((await listeners())[1]).toBe(1);
  socket.destroy();
  await vi.waitFor(async () => {
    await gateway.command("PUBLISH", `holdfast:${channel}`, "ask");
    expect((await listeners())[1]).toBe(0);
  }, 5000);
});

test("watchLocks continues on a new stream when the Worker reaches its subrequest limit", {
  timeout: 120_000,
}, async () => {
  let streams = 0;
  const counting: typeof fetch = (url, init) => {
    if (String(url).endsWith("/v1/watch")) streams++;
    return fetch(url, init);
  };
  await using client = createClient({ url: worker.url, token: KEY, fetch: counting });
  let status = "";
  const stop = watchLocks(client, ["watched"], ([lock]) => {
    status = lock?.status ?? "";
  });
  const shows = (expected: string) => vi.waitFor(() => expect(status).toBe(expected), 10_000);
  await shows("free");
  for (let round = 0; round < 15; round++) {
    const lease = await acquire("watched");
    await shows("held");
    await release("watched", lease);
    await shows("free");
  }
  stop();
  expect(streams).toBeGreaterThan(1);
});
