import type { Hono } from "hono";
import { afterEach, expect, test, vi } from "vitest";
import type { HistoryBody } from "../../protocol/index.ts";
import { jsonLogs, type RequestEvent, type ServiceEvent } from "../options/service-events.ts";
import { OPERATOR_KEY, OPERATOR_REQUEST_INIT, send, sendAndWait, testService } from "../test-service.ts";
import { parseTraceparent } from "./after-request-middleware.ts";
import { lockService } from "./lock-service.ts";

const service = testService();
afterEach(() => vi.restoreAllMocks());

function reported() {
  const events: ServiceEvent[] = [];
  const app: Hono = lockService({ ...service.options(), onEvent: (event) => void events.push(event) });
  const get = (path: string, token?: string) => sendAndWait(app, "GET", path, token ? { token } : {});
  const post = (path: string, body: object, headers = {}) =>
    sendAndWait(app, "POST", path, { body, headers });
  const requests = () => events.filter((event): event is RequestEvent => event.type === "request");
  return { app, get, post, events, requests };
}

test("each request emits one event with its route, caller, status, and duration", async () => {
  const { post, get, requests } = reported();
  const traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
  await post("/v1/locks/invoice%3A42/acquire", { waitMs: 0 }, { traceparent });
  await post("/v1/locks/invoice%3A42/acquire", { waitMs: 0, ttlMs: 1 }, { traceparent: "made\tup" });
  await get("/v1/nothing");
  await get("/healthz");

  const [acquired, invalid, nothing, healthy, ...rest] = requests();
  expect(rest).toEqual([]);
  expect(acquired).toMatchObject({
    method: "POST",
    route: "/v1/locks/{name}/acquire",
    status: 200,
    name: "invoice:42",
    principal: "operator",
    scheme: "http",
    traceparent,
  });
  expect(acquired?.durationMs).toBeLessThan(10_000);
  expect(acquired?.code).toBeUndefined();
  expect(invalid).toMatchObject({ status: 422, code: "invalid-argument", name: "invoice:42" });
  expect(invalid?.traceparent).toBeUndefined();
  expect(nothing).toMatchObject({ status: 404, code: "not-found" });
  expect(healthy).toMatchObject({ route: "/healthz", status: 200 });
  expect(healthy?.principal).toBeUndefined();
});

test("a client disconnect during upload is reported as status 499, not as a service failure", async () => {
  const { app, events } = reported();
  const client = new AbortController();
  const body = new ReadableStream({
    pull(controller) {
      client.abort();
      controller.error(new Error("aborted"));
    },
  });
  const request = { ...OPERATOR_REQUEST_INIT, method: "POST", body, duplex: "half", signal: client.signal };
  expect((await app.request("/v1/locks/a/acquire", request)).status).toBe(499);
  expect(events).toMatchObject([{ type: "request", status: 499 }]);
});

test("lock events are recorded in the history, and neither the history nor onEvent exposes secrets", async () => {
  const { app, get, post, events } = reported();
  const attemptId = "attempt-0123456789abcdef";
  const { lease } = (await post("/v1/locks/a/acquire", { attemptId, ttlMs: 60_000 })).json;
  const others = await post("/v1/locks/a/acquire", { waitMs: 50 });
  expect(others.status).toBe(409);
  const { owner, fence } = lease;
  await post("/v1/locks/a/release", { owner, attemptId, fence });
  await post("/v1/locks/a/release", { owner, attemptId: "attempt-that-had-no-lease" });
  await post("/v1/locks/a/acquire", { waitMs: 0 });
  await sendAndWait(app, "DELETE", "/v1/locks/a", { body: { reason: "it hangs" } });

  const { text, json } = await get("/v1/history");
  const recorded = (json as HistoryBody).events;
  const types = recorded.map(({ type }) => type).filter((type) => type !== "queued");
  expect(types).toEqual(["acquired", "timed-out", "released", "lost", "acquired", "broken"]);
  expect(recorded.at(-1)).toMatchObject({ actor: "operator", reason: "it hangs" });
  const [first] = recorded;
  expect(first).toMatchObject({ type: "acquired", fence, waitedMs: 0 });
  for (const secret of [owner, attemptId, OPERATOR_KEY]) {
    expect(text).not.toContain(secret);
    expect(JSON.stringify(events)).not.toContain(secret);
  }
});

test("a lock granted to a queued waiter is recorded on the waiter's next request, with its waitedMs", async () => {
  const { get, post } = reported();
  const { lease } = (await post("/v1/locks/w/acquire", { waitMs: 0 })).json;
  const claim = { attemptId: "attempt-that-waits-by-itself", owner: "owner-that-waits-by-itself" };
  const inQueue = { channel: `wake:${"c".repeat(22)}`, nonce: "nonce-of-the-waiter", forMs: 10_000 };
  const again = { ...inQueue, waitedMs: 500 };
  const { status, json } = await post("/v1/locks/w/acquire", { ...claim, inQueue });
  expect([status, json]).toMatchObject([202, { queued: { position: 1, freeInMs: expect.any(Number) } }]);
  // Only the first request starts the wait.
  expect((await post("/v1/locks/w/acquire", { ...claim, inQueue: again })).status).toBe(202);
  const { owner, attemptId } = lease;
  await post("/v1/locks/w/release", { owner, attemptId, fence: lease.fence });
  const { holders } = (await get("/v1/locks/w")).json;
  await post("/v1/locks/w/release", { ...claim, fence: holders[0]?.fence, waitedMs: 700 });

  const { events } = (await get("/v1/history?name=w")).json as HistoryBody;
  expect(events.map(({ type }) => type)).toEqual(["acquired", "queued", "released", "acquired", "released"]);
  expect(events[1]?.holder).toBe(json.queued.hash);
  expect(events[3]).toMatchObject({ waitedMs: 700, fence: holders[0]?.fence, holder: events[1]?.holder });
  expect(events[4]).toMatchObject({ holder: events[1]?.holder, heldMs: expect.any(Number) });
});

test("jsonLogs writes one line for each failed request, with the reason and an ISO timestamp", async () => {
  const lines: string[] = [];
  const onEvent = jsonLogs((line) => void lines.push(line));
  const app: Hono = lockService({ ...service.options(), onEvent });
  await send(app, "GET", "/v1/me");
  await send(app, "GET", "/v1/me", { token: "a-wrong-key-that-nobody-has-given" });
  service.gateway.faults.inject({ action: "status", status: 500, times: Number.POSITIVE_INFINITY });
  await send(app, "GET", "/v1/locks/a");
  service.gateway.faults.clear();
  const reported = lines.map((line) => JSON.parse(line));
  expect(reported.map(({ type, status }) => `${type} ${status}`)).toEqual([
    "request 200",
    "refused 401",
    "trouble 503",
  ]);
  const refused = { code: "unauthorized", route: "/v1/me", reason: "The API key is not valid." };
  expect(reported[1]).toMatchObject(refused);
  const trouble = { during: "request", method: "GET", route: "/v1/locks/{name}", name: "a" };
  expect(reported[2]).toMatchObject({ ...trouble, reason: expect.stringContaining("HTTP 500") });
  for (const { time, at } of reported) expect(time).toBe(new Date(at).toISOString());
});

test("jsonLogs writes one line for a request that's rejected during shutdown", async () => {
  const lines: unknown[] = [];
  const onEvent = jsonLogs((line) => void lines.push(JSON.parse(line)));
  const app: Hono = lockService({ ...service.options(), stopping: AbortSignal.abort(), onEvent });
  await send(app, "POST", "/v1/locks/stopping/acquire", { body: { waitMs: 1000 } });
  expect(lines).toContainEqual(expect.objectContaining({ type: "request", status: 503, code: "stopping" }));
  expect(lines).not.toContainEqual(expect.objectContaining({ type: "trouble" }));
});

test("jsonLogs writes service failures to console.error", () => {
  const error = vi.spyOn(console, "error").mockImplementation(() => {});
  jsonLogs()({ type: "trouble", at: 1, during: "recording" });
  expect(error.mock.calls).toEqual([
    ['{"time":"1970-01-01T00:00:00.001Z","type":"trouble","at":1,"during":"recording"}'],
  ]);
});

const IDS = "4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7";

test.each([
  ["accepts version 00", `00-${IDS}-01`, `00-${IDS}-01`],
  ["accepts a later version", `01-${IDS}-03`, `01-${IDS}-03`],
  ["drops the extra fields of a later version", `cc-${IDS}-01-what-the-future-will-be`, `cc-${IDS}-01`],
  ["rejects a later version with an invalid suffix", `cc-${IDS}-01.more`, undefined],
  ["rejects version 00 with extra fields", `00-${IDS}-01-more`, undefined],
  ["rejects the invalid version ff", `ff-${IDS}-01`, undefined],
  ["rejects an all-zero trace ID", `00-${"0".repeat(32)}-00f067aa0ba902b7-01`, undefined],
  ["rejects an all-zero span ID", `00-4bf92f3577b34da6a3ce929d0e0e4736-${"0".repeat(16)}-01`, undefined],
  ["rejects uppercase hex digits", `00-${IDS.toUpperCase()}-01`, undefined],
  ["rejects two comma-separated headers", `00-${IDS}-01, 00-${IDS}-01`, undefined],
  ["returns undefined if there is no header", undefined, undefined],
])("parseTraceparent %s", (_, header, known) => {
  expect(parseTraceparent(header)).toBe(known);
});
