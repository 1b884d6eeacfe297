import { afterEach, expect, it } from "vitest";
import { openStream, TEST_TOKEN } from "../test-client.ts";
import { ADMIN_TOKEN, describeEachEngine } from "./describe-each-engine.ts";

const SET = ["SET", "key", "value"];

describeEachEngine("gateway fault injection", (server) => {
  const faults = () => server.gateway.faults;
  const stored = () => server.gateway.command("GET", "key");
  const set = (signal?: AbortSignal) => server.client.ask("/", { body: SET, ...(signal && { signal }) });
  const statuses = async (count: number) => {
    const seen: number[] = [];
    for (let i = 0; i < count; i++) seen.push((await set()).status);
    return seen;
  };

  afterEach(async () => {
    faults().clear();
    expect((await server.client.run("PING")).json, "nothing is left behind").toEqual({ result: "PONG" });
  });

  it.each([
    ["drop-reply runs the command and", { action: "drop-reply" }, "value"],
    ["drop-request skips the command and", { action: "drop-request" }, null],
  ] as const)("%s breaks the connection", async (_, fault, value) => {
    faults().inject(fault);
    await expect(set()).rejects.toThrow("fetch failed");
    expect(await stored()).toBe(value);
  });

  it("delay-request runs the command only after the delay", async () => {
    faults().inject({ action: "delay-request", delayMs: 1_000 });
    const started = performance.now();
    const request = set();
    await expect.poll(() => faults().injected, { interval: 5 }).toBeGreaterThan(0);
    expect(await stored()).toBeNull();
    expect((await request).json).toEqual({ result: "OK" });
    expect(performance.now() - started).toBeGreaterThanOrEqual(995);
  });

  it("the status fault returns the given status, error, and headers without running the command", async () => {
    const error = "ERR max requests limit exceeded. Limit: 500000, Usage: 500000";
    faults().inject({ action: "status", status: 429, error, headers: { "Retry-After": "7" } });
    const answer = await set();
    expect(answer).toMatchObject({ status: 429, json: { error } });
    expect(answer.headers.get("retry-after")).toBe("7");
    faults().inject({ action: "status" });
    expect(await set()).toMatchObject({ status: 503, json: { error: "ERR injected fault" } });
    expect(await stored()).toBeNull();
  });

  it("the hang fault never responds and doesn't run the command", async () => {
    faults().inject({ action: "hang" });
    await expect(set(AbortSignal.timeout(300))).rejects.toThrow(/timeout/);
    expect(await stored()).toBeNull();
  });

  it("flush-scripts empties the script cache before the request", async () => {
    const { json } = await server.client.run("SCRIPT", "LOAD", "return 7");
    const byDigest = ["EVALSHA", (json as { result: string }).result, "0"];
    expect((await server.client.run(...byDigest)).json).toEqual({ result: 7 });
    faults().inject({ action: "flush-scripts" });
    expect((await server.client.run(...byDigest)).json).toEqual({
      error: expect.stringMatching(/^NOSCRIPT /),
    });
  });

  it("cut-stream disconnects an open stream and ends its subscription", async () => {
    const stream = await openStream(server.client, "/subscribe/channel");
    await stream.lines(1);
    faults().inject({ action: "cut-stream" });
    await expect.poll(() => stream.state, { timeout: 3_000, interval: 5 }).toBe("broken");
    await expect.poll(() => server.gateway.command("PUBLISH", "channel", "x"), { timeout: 3_000 }).toBe(0);
  });

  it("cut-stream waits for the next stream if none is open, and does not affect commands", async () => {
    faults().inject({ action: "cut-stream", delayMs: 50 });
    expect((await server.client.run("PING")).status).toBe(200);
    const stream = await openStream(server.client, "/subscribe/channel");
    await expect.poll(() => stream.state, { timeout: 3_000, interval: 5 }).toBe("broken");
    expect(stream.data).toEqual(["subscribe,channel,1"]);
  });

  it("a fault affects `times` requests (1 by default) or lasts until clear(), and `injected` counts them", async () => {
    const before = faults().injected;
    faults().inject({ action: "status" });
    expect(await statuses(2)).toEqual([503, 200]);
    faults().inject({ action: "status", times: 2 });
    expect(await statuses(3)).toEqual([503, 503, 200]);
    expect(faults().injected - before).toBe(3);
    faults().inject({ action: "status", times: Number.POSITIVE_INFINITY });
    expect(await statuses(4)).toEqual([503, 503, 503, 503]);
    faults().clear();
    expect(await statuses(1)).toEqual([200]);
  });

  it("a fault affects only the requests that `when` matches by path or command", async () => {
    faults().inject({ action: "status", when: ({ path }) => path === "/pipeline" });
    faults().inject({
      action: "status",
      when: ({ commands }) => commands.some(([name]) => name === "GET"),
    });
    expect((await set()).status).toBe(200);
    expect((await server.client.run("GET", "key")).status).toBe(503);
    expect((await server.client.pipeline([SET])).status).toBe(503);
    expect((await server.client.pipeline([SET])).status).toBe(200);
  });

  it("latency() delays requests, responses, and stream events", async () => {
    const stream = await openStream(server.client, "/subscribe/channel");
    await stream.lines(1);
    faults().latency({ requestMs: 60, replyMs: 90 });
    let started = performance.now();
    await server.client.run("PING");
    expect(performance.now() - started).toBeGreaterThanOrEqual(148);
    started = performance.now();
    await server.gateway.command("PUBLISH", "channel", "x");
    await stream.lines(2);
    expect(performance.now() - started).toBeGreaterThanOrEqual(88);
    stream.leave();
  });

  it("managing faults over HTTP requires the admin token, which can't run Redis commands", async () => {
    const body = { action: "status", status: 418, times: "Infinity", command: "set" };
    for (const [wire, query] of [
      [server.client, ""],
      [server.client, `?_token=${TEST_TOKEN}`],
      [server.client.as(undefined), `?_token=${ADMIN_TOKEN}`],
    ] as const)
      expect((await wire.ask(`/admin/faults${query}`, { body })).status).toBe(401);
    expect(await statuses(1)).toEqual([200]);
    const { admin } = server;
    expect((await admin.ask("/admin/faults", { body })).status).toBe(200);
    expect(await statuses(2)).toEqual([418, 418]);
    expect((await server.client.run("PING")).status).toBe(200);
    expect((await admin.ask("/admin/faults", { method: "DELETE" })).json).toHaveProperty("injected");
    expect(await statuses(1)).toEqual([200]);
    expect((await admin.run("PING")).status).toBe(401);
  });
});
