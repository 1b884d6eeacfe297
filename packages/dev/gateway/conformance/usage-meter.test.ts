import { beforeEach, expect, it } from "vitest";
import { openStream } from "../test-client.ts";
import { describeEachEngine, redisClient } from "./describe-each-engine.ts";

const SCRIPT = "redis.call('TIME') redis.call('GET', KEYS[1]) return redis.call('SET', KEYS[1], ARGV[1])";

describeEachEngine("the gateway's usage meter", (server) => {
  const read = () => server.gateway.meter.read();
  const billed = async (): Promise<number> => (await read()).billedCommands;

  beforeEach(() => server.gateway.meter.reset());

  it("starts at zero and doesn't count reads of the meter itself", async () => {
    const nothing = { requests: 0, commands: 0, billedCommands: 0, bytesIn: 0, bytesOut: 0 };
    for (let i = 0; i < 3; i++) expect(await read()).toEqual(nothing);
  });

  it("counts a SET as one request, one command, and one billed command, and records its bytes", async () => {
    const body = JSON.stringify(["SET", "key", "größer"]);
    const { text } = await server.client.ask("/", { body });
    expect(await read()).toEqual({
      requests: 1,
      commands: 1,
      billedCommands: 1,
      bytesIn: Buffer.byteLength(body),
      bytesOut: Buffer.byteLength(text),
    });
  });

  it.each([
    ["plain", SCRIPT],
    ["allow-key-locking", `#!lua flags=allow-key-locking\n${SCRIPT}`],
  ])(
    "bills 4 commands for a script that makes 3 calls, and 2 extra for a transaction (%s script)",
    async (_, script) => {
      const keysAndArgs = ["1", "key", "value"];
      const { json } = await server.client.run("SCRIPT", "LOAD", script);
      const byDigest = ["EVALSHA", (json as { result: string }).result, ...keysAndArgs];
      const bySource = ["EVAL", script, ...keysAndArgs];
      await server.gateway.meter.reset();
      await server.client.run(...bySource);
      expect(await read()).toMatchObject({ requests: 1, commands: 1, billedCommands: 4 });
      await server.client.run(...byDigest);
      expect(await read()).toMatchObject({ requests: 2, commands: 2, billedCommands: 8 });
      await server.client.pipeline([byDigest, bySource, ["GET", "key"]]);
      expect(await read()).toMatchObject({ requests: 3, commands: 5, billedCommands: 17 });
      await server.client.multiExec([byDigest, ["SET", "key", "value"]]);
      expect(await read()).toMatchObject({ requests: 4, commands: 7, billedCommands: 24 });
    },
  );

  it.each([
    ["a failed redis.pcall like a successful call", 2, ["EVAL", "redis.pcall('INCR', KEYS[1])", "1", "text"]],
    ["SCRIPT FLUSH as one command", 1, ["SCRIPT", "FLUSH"]],
    ["nothing for a command that the gateway rejects", 0, ["SELECT", "1"]],
  ])("bills %s", async (_, count, command) => {
    await server.gateway.command("SET", "text", "value");
    await server.client.run(...command);
    expect(await read()).toMatchObject({ requests: 1, billedCommands: count });
  });

  it("counts each concurrent request exactly once", async () => {
    const redis = redisClient(server, { enableAutoPipelining: false });
    await Promise.all(
      Array.from({ length: 60 }, (_, i) => (i % 6 === 0 ? read() : redis.eval(SCRIPT, ["key"], [`${i}`]))),
    );
    expect(await read()).toMatchObject({ requests: 50, commands: 50, billedCommands: 200 });
  });

  it("doesn't bill gateway.command() calls or the gateway's internal commands", async () => {
    await server.gateway.command("SET", "key", "value");
    await server.gateway.command("EVAL", SCRIPT, 1, "key", "value");
    await read();
    expect(await billed()).toBe(0);
  });

  it("bills only the commands that actually ran when a fault is injected", async () => {
    for (const [action, count] of [
      ["drop-request", 0],
      ["duplicate", 2],
      ["flush-scripts", 3],
    ] as const) {
      server.gateway.faults.inject({ action });
      await server.client.run("SET", "key", "value").catch(() => {});
      expect(await billed(), action).toBe(count);
    }
  });

  it("counts an event stream as one request and its events as bytes sent", async () => {
    const stream = await openStream(server.client, "/subscribe/channel");
    await stream.lines(1);
    expect(await read()).toMatchObject({
      requests: 1,
      commands: 1,
      bytesOut: Buffer.byteLength(stream.text),
    });
    stream.leave();
  });

  it("keeps its counts when the engine restarts", async () => {
    await server.client.run("SET", "key", "value");
    await server.gateway.engine.restart();
    await server.client.run("GET", "key");
    expect(await billed()).toBe(2);
  });

  it("can be read and reset over HTTP, and reading requires the admin token", async () => {
    await server.client.run("SET", "key", "value");
    const { admin } = server;
    expect((await admin.ask("/admin/meter")).json).toMatchObject({ requests: 1, billedCommands: 1 });
    expect((await server.client.ask("/admin/meter")).status).toBe(401);
    expect((await admin.ask("/admin/meter", { method: "DELETE" })).json).toMatchObject({ requests: 0 });
    expect((await read()).requests).toBe(0);
  });
});
