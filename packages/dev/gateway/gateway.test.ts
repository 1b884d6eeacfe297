import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { startGateway } from "./index.ts";
import { openStream, startTestGateway, TEST_TOKEN, type TestGateway } from "./test-client.ts";

// Engine-independent tests. `conformance/` tests the protocol and faults on each engine.

const refused = { status: 400, json: { error: expect.any(String) } };

let gateway: TestGateway;
beforeAll(async () => {
  gateway = await startTestGateway({
    tokens: [
      { name: "api", token: TEST_TOKEN, access: "full" },
      { name: "browser", token: "reader-token", access: "read-only" },
    ],
    faults: true,
    adminToken: "admin-token",
  });
});
afterAll(() => gateway.close());

describe("startGateway", () => {
  const twice = { name: "a", token: "same", access: "full" } as const;
  test.each([
    [{ tokens: [twice, twice] }, /twice/],
    [{ tokens: "" }, /empty/],
    [{ tokens: [] }, /at least one/],
    [{ latencyMs: 10 }, /faults: true/],
  ])("rejects the invalid options %j", async (options, text) => {
    await expect(startGateway({ port: 0, ...options })).rejects.toThrow(text);
  });
});

describe("gateway request validation", () => {
  test("responds with 400 to an empty command or an unsupported response format", async () => {
    expect((await gateway.client.ask("/")).json).toEqual({ error: "ERR empty command" });
    const resp2 = { "upstash-encoding": "base64", "upstash-response-format": "resp2" };
    for (const headers of [{ "upstash-response-format": "resp3" }, resp2])
      expect(await gateway.client.ask("/", { body: ["PING"], headers })).toMatchObject(refused);
  });

  test("responds with 400 to a subscription that has no channel or doesn't accept text/event-stream", async () => {
    for (const [path, accept] of [
      ["/subscribe/", "text/event-stream"],
      ["/subscribe", "text/event-stream"],
      ["/subscribe/c", "application/json"],
    ] as const)
      expect(await gateway.client.ask(path, { body: [], headers: { accept } })).toMatchObject(refused);
  });

  test("responds with 400 to MONITOR with a read-only token", async () => {
    expect(await gateway.client.as("reader-token").ask("/monitor", { body: "" })).toMatchObject(refused);
  });

  test("responds with 400 to a body over 10 MB, with or without Content-Length", async () => {
    const around = JSON.stringify(["STRLEN", ""]).length;
    const body = (bytes: number) => JSON.stringify(["STRLEN", "x".repeat(bytes - around)]);
    expect(await gateway.client.ask("/", { body: body(10_485_760) })).toMatchObject({
      status: 200,
      json: { result: 0 },
    });
    const text = "ERR max request size exceeded. Limit: 10485760 bytes, Actual: 10485761 bytes";
    const large = body(10_485_761);
    for (const body of [large, new Blob([large]).stream()])
      expect(await gateway.client.ask("/", { body })).toMatchObject({ status: 400, json: { error: text } });
  });

  test("responds with 400 to an invalid fault sent to /admin/faults", async () => {
    const delays = ["soon", -1, 1e10].map((delayMs) => ({ action: "delay-reply", delayMs }));
    const statuses = [{ times: -1 }, { status: 42 }].map((fault) => ({ action: "status", ...fault }));
    for (const fault of [{ action: "explode" }, "{", "null", ...statuses, ...delays])
      expect((await gateway.client.as("admin-token").ask("/admin/faults", { body: fault })).status).toBe(400);
    expect((await gateway.client.run("PING")).status).toBe(200);
  });
});

describe("gateway CORS support", () => {
  const origin = "https://app.example";

  test("a preflight response allows any origin and the requested headers", async () => {
    const { status, headers } = await gateway.client.ask("/", {
      method: "OPTIONS",
      headers: {
        origin,
        "access-control-request-method": "POST",
        "access-control-request-headers": "authorization,upstash-encoding",
      },
    });
    expect(status).toBe(204);
    expect(headers.get("access-control-allow-origin")).toBe("*");
    expect(headers.get("access-control-allow-headers")).toContain("upstash-encoding");
    expect(headers.get("access-control-allow-methods")).toContain("POST");
  });

  test("success and error responses allow any origin and expose the sync token header", async () => {
    for (const token of [TEST_TOKEN, "wrong"]) {
      const { headers } = await gateway.client.as(token).ask("/", { body: ["PING"], headers: { origin } });
      expect(headers.get("access-control-allow-origin")).toBe("*");
      expect(headers.get("access-control-expose-headers")).toContain("upstash-sync-token");
    }
  });
});

test("restarting the Redis server ends open event streams, and clients can subscribe again", async () => {
  const { client } = gateway;
  const stream = await openStream(client, "/subscribe/gone");
  await stream.lines(1);
  await gateway.engine.restart();
  await expect.poll(() => stream.state, { timeout: 5000 }).not.toBe("open");
  // EventSource sends GET.
  const again = await openStream(client, "/subscribe/gone", { method: "GET", body: undefined });
  expect(await again.lines(1)).toEqual(["subscribe,gone,1"]);
  again.leave();
});

test("faults can't be injected in code or over HTTP unless the faults option is enabled", async () => {
  const other = await startTestGateway({ adminToken: "admin-token" });
  expect(() => other.faults.inject({ action: "status" })).toThrow(/faults/);
  expect(() => other.faults.latency({ requestMs: 1, replyMs: 1 })).toThrow(/faults/);
  const answer = await other.client.as("admin-token").ask("/admin/faults", { body: { action: "status" } });
  expect(answer.status).toBe(404);
  await other.close();
});

test("closing the gateway aborts hanging and delayed requests", async () => {
  const other = await startTestGateway({ faults: true });
  for (const path of ["/admin/meter", "/admin/faults", "/admin"])
    expect((await other.client.ask(path)).status, "without an admin token").toBe(404);
  other.faults.inject({ action: "hang", when: ({ path }) => path === "/a" });
  other.faults.inject({ action: "delay-reply", delayMs: 60_000, when: ({ path }) => path === "/ping" });
  const stuck = ["/a", "/ping"].map((path) => other.client.ask(path).catch(() => "cut"));
  await expect.poll(() => other.faults.injected, { timeout: 5000 }).toBe(2);
  await other.close();
  expect(await Promise.all(stuck)).toEqual(["cut", "cut"]);
});
