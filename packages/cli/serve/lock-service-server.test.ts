import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { createLocks, restStore } from "@holdfast/sdk";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { type GatewayDatabase, openDatabase } from "./index.ts";
import { type RunningServer, type ServerOptions, startServer } from "./lock-service-server.ts";

// Graceful shutdown: in-flight requests and their database state.

const KEY = "operator-key-for-tests";
const PATIENCE = { timeout: 15_000, interval: 10 };

let database: GatewayDatabase;
beforeAll(async () => {
  database = await openDatabase();
});
afterAll(() => database.close());

const serve = (options: Partial<ServerOptions> = {}): Promise<RunningServer> =>
  startServer({
    host: "127.0.0.1",
    port: 0,
    site: new URL(".//", import.meta.url),
    variables: { ...database.variables, HOLDFAST_API_KEY: KEY, HOLDFAST_LOGS: "off" },
    ...options,
  });
const post = (url: string, body: object) =>
  fetch(url, {
    method: "POST",
    headers: { authorization: `Bearer ${KEY}`, "content-type": "application/json" },
    body: JSON.stringify(body),
  });
const beside = () => {
  const { UPSTASH_REDIS_REST_URL: url = "", UPSTASH_REDIS_REST_TOKEN: token = "" } = database.variables;
  return createLocks({ store: restStore({ url, token }) });
};

/** Resolves once the server has an acquire whose body stays open until `finish()`. */
async function startSlowAcquire(url: string): Promise<{ status: Promise<number>; finish(): void }> {
  const headers = { authorization: `Bearer ${KEY}`, expect: "100-continue" };
  const acquire = request(url, { method: "POST", headers, agent: false });
  await once(acquire, "continue");
  acquire.write(`{"waitMs":0`);
  const status = once(acquire, "response").then(([response]) => response.resume().statusCode);
  status.catch(() => {});
  return { status, finish: () => void acquire.end("}") };
}

it("stop() lets in-flight requests finish and refuses new connections", async () => {
  const server = await serve();
  const { status, finish } = await startSlowAcquire(`${server.url}/v1/locks/served/acquire`);
  const stopped = server.stop();
  await expect(fetch(`${server.url}/livez`)).rejects.toThrow();
  finish();
  expect(await status).toBe(200);
  await stopped;
});

it("stop() responds to requests waiting for a lock with 503 and removes them from the queue", async () => {
  const server = await serve({ graceMs: 60_000 });
  const locks = beside();
  await locks.acquire("withdrawn");
  const waiting = post(`${server.url}/v1/locks/withdrawn/acquire`, { waitMs: 20_000 });
  await vi.waitFor(async () => expect((await locks.inspect("withdrawn")).waiting).toBe(1), PATIENCE);
  await server.stop();
  const answer = await waiting;
  expect([answer.status, answer.headers.get("retry-after")]).toEqual([503, "1"]);
  expect(await answer.json()).toMatchObject({ code: "stopping" });
  expect(await locks.inspect("withdrawn")).toMatchObject({ held: true, waiting: 0 });
});

it("stop() closes unfinished requests after the grace period", async () => {
  const server = await serve({ graceMs: 20 });
  const { status } = await startSlowAcquire(`${server.url}/v1/locks/endless/acquire`);
  await server.stop();
  await expect(status).rejects.toThrow();
});

it("the server accepts requests that have no body or no Content-Length", async () => {
  const server = await serve();
  const headers = { authorization: `Bearer ${KEY}` };
  const untold = new Blob(['{"waitMs":0}']).stream();
  const url = `${server.url}/v1/locks/bodies`;
  const acquired = await fetch(`${url}/acquire`, {
    method: "POST",
    headers,
    body: untold,
    duplex: "half",
  } as RequestInit);
  expect(await acquired.json()).toMatchObject({ lease: { name: "bodies" } });
  const broken = await fetch(url, { method: "DELETE", headers });
  expect(await broken.json()).toEqual({ broken: true });
  await server.stop();
});

it("stop() ends event streams without waiting for the grace period", async () => {
  const server = await serve({ graceMs: 60_000 });
  const stream = await fetch(`${server.url}/v1/events`, { headers: { authorization: `Bearer ${KEY}` } });
  const text = stream.text();
  await server.stop();
  expect(await text).toMatch(/^retry: /);
});

it("the server sends HOLDFAST_ALERTS webhooks even if it receives no requests", async () => {
  const receiver = createServer().listen(0, "127.0.0.1");
  await once(receiver, "listening");
  const reported = once(receiver, "request");
  const alerts = {
    dashboardUrl: "https://locks.example.com",
    webhooks: [{ kind: "slack", url: `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/` }],
    allowInside: true,
  };
  const used = await serve();
  await beside().acquire("reported");
  const url = `${used.url}/v1/locks/reported`;
  await fetch(url, { method: "DELETE", headers: { authorization: `Bearer ${KEY}` } });
  await used.stop();

  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const variables = { ...database.variables, HOLDFAST_API_KEY: KEY, HOLDFAST_LOGS: "off" };
  const quiet = await serve({ variables: { ...variables, HOLDFAST_ALERTS: JSON.stringify(alerts) } });
  try {
    vi.advanceTimersByTime(60_000);
    const [request, response] = await reported;
    expect(String(await request.toArray())).toContain("reported: operator force-released the lock");
    response.end();
  } finally {
    vi.useRealTimers();
    await quiet.stop();
    receiver.close();
  }
});
