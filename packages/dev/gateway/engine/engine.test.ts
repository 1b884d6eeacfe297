import { type ChildProcess, execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { join } from "node:path";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { realRedis, startRedisServer } from "../../testing/node/index.ts";
import { ENGINES } from "../conformance/describe-each-engine.ts";
import { type GatewayOptions, startGateway } from "../index.ts";
import { isProcessAlive, startTestGateway, type TestGateway, waitUntilBusy } from "../test-client.ts";

const ENDLESS = "while true do end";
const open: TestGateway[] = [];
const startOne = async (options: GatewayOptions = {}) => {
  const gateway = await startTestGateway(options);
  open.push(gateway);
  return gateway;
};
afterEach(async () => {
  for (const gateway of open.splice(0)) await gateway.close();
});

/** Returns the PIDs of engines started by `parent`. */
const enginesOf = (parent: number): number[] =>
  execFileSync("ps", ["-A", "-o", "pid=,ppid=,args="], { encoding: "utf8" })
    .split("\n")
    .map((line) => line.trim().split(/\s+/))
    .filter(
      ([, ppid, ...args]) =>
        Number(ppid) === parent && /embedded-process|-server 127\.0\.0\.1:/.test(args.join(" ")),
    )
    .map(([pid]) => Number(pid));

describe.each(ENGINES)("a Redis server started by the gateway ($name)", ({ name: _, ...own }) => {
  const start = (options: GatewayOptions = {}) => startOne({ ...own, ...options });

  test("is restarted after a crash, and the in-flight request fails with 503", async () => {
    const gateway = await start();
    const before = enginesOf(process.pid);
    const inFlight = gateway.client.run("EVAL", ENDLESS, 0);
    await waitUntilBusy(gateway);
    for (const pid of before) process.kill(pid, "SIGKILL");
    expect(await inFlight).toMatchObject({
      status: 503,
      json: { error: expect.stringMatching(/^ERR the Redis server/) },
    });
    expect(await gateway.client.run("SET", "k", "v")).toMatchObject({ status: 200 });
    expect(enginesOf(process.pid)).not.toEqual(before);
  });

  test("is replaced if a script never ends, and pending requests fail with 503", async () => {
    const gateway = await start({ engineTimeoutMs: 300 });
    await gateway.command("SET", "k", "v");
    const answers = await Promise.all([
      gateway.client.run("EVAL", ENDLESS, 0),
      gateway.client.run("GET", "k"),
      gateway.client.multiExec([["GET", "k"]]),
    ]);
    for (const { status, json } of answers) {
      expect(status).toBe(503);
      expect(json).toEqual({ error: expect.any(String) });
    }
    const empty = async () => expect((await gateway.client.run("GET", "k")).json).toEqual({ result: null });
    await vi.waitFor(empty, { timeout: 10_000 });
  });

  test("keeps its data if a WAIT exceeds engineTimeoutMs, and only that request fails", async () => {
    const gateway = await start({ engineTimeoutMs: 300 });
    await gateway.command("SET", "k", "v");
    expect((await gateway.client.run("WAIT", 1, 60_000)).status).toBe(503);
    expect(await gateway.command("GET", "k")).toBe("v");
  });

  /** Starts a gateway in another process. */
  const startParent = async (env: Record<string, string>) => {
    const parent: ChildProcess = fork(join(import.meta.dirname, "test-orphan-parent.ts"), {
      execArgv: ["--no-warnings"],
      env: { ...process.env, OWN_ENGINE: JSON.stringify(own), ...env },
      detached: true,
    });
    onTestFinished(() => void parent.kill("SIGKILL"));
    await once(parent, "message");
    const engines = enginesOf(parent.pid as number);
    expect(engines).toHaveLength(1);
    return { parent, engines };
  };

  test("keeps running after Ctrl-C, because in-flight requests may still need it", async () => {
    const { parent, engines } = await startParent({ CATCHES_CTRL_C: "1" });
    // Terminals send SIGINT to the whole process group.
    process.kill(-(parent.pid as number), "SIGINT");
    expect(await once(parent, "message")).toEqual(["interrupted", undefined]);
    expect(engines.filter(isProcessAlive)).toHaveLength(1);
  });

  test("exits when its parent process is killed, even during an infinite script", async () => {
    const { parent, engines } = await startParent({});
    parent.kill("SIGKILL");
    await vi.waitFor(() => expect(engines.filter(isProcessAlive)).toEqual([]), {
      timeout: 5000,
      interval: 20,
    });
  });
});

describe.each(ENGINES)("closing a gateway on $name", ({ name: _, ...own }) => {
  test("stops the Redis process, closes the port, and is safe to call twice", async () => {
    const gateway = await startGateway({ port: 0, ...own });
    const { port } = gateway;
    await Promise.all([gateway.close(), gateway.close()]);
    expect(enginesOf(process.pid)).toEqual([]);
    const refused = await once(connect(port, "127.0.0.1"), "connect").catch((error: Error) => error);
    expect(refused).toMatchObject({ code: "ECONNREFUSED" });
  });
});

describe.skipIf(realRedis() === null)("a gateway with an external Redis server (redisUrl)", () => {
  test("uses the URL's password and database number without billing for AUTH or SELECT", async () => {
    await using server = await startRedisServer({ args: ["--requirepass", "pass word"] });
    const url = (database: number) => `redis://:pass%20word@127.0.0.1:${server.port}/${database}`;
    const third = await startOne({ redisUrl: url(3) });
    const first = await startOne({ redisUrl: url(0) });
    await third.command("SET", "k", "v");
    expect((await third.client.multiExec([["GET", "k"]])).json).toEqual([{ result: "v" }]);
    expect(await first.command("GET", "k")).toBe(null);
    await first.meter.reset();
    await third.meter.reset();
    await third.client.multiExec([
      ["GET", "k"],
      ["GET", "k"],
    ]);
    expect(await third.meter.read()).toMatchObject({ commands: 2, billedCommands: 4 });
  });

  test("responds with 503 while the server is down and doesn't resend the failed command", async () => {
    await using server = await startRedisServer();
    const gateway = await startOne({ redisUrl: server.url });
    await gateway.client.run("INCR", "n");
    await server.kill();
    expect(await gateway.client.run("INCR", "n")).toMatchObject({
      status: 503,
      json: { error: expect.stringMatching(/^ERR the Redis server/) },
    });
    await server.restart();
    expect((await gateway.client.run("INCR", "n")).json).toEqual({ result: 1 });
    expect((await gateway.client.multiExec([["INCR", "n"]])).json).toEqual([{ result: 2 }]);
  });

  test("responds with 503 if a script never ends, and recovers after SCRIPT KILL", async () => {
    await using server = await startRedisServer({ args: ["--busy-reply-threshold", "100"] });
    const gateway = await startOne({ redisUrl: server.url, engineTimeoutMs: 300 });
    expect(await gateway.client.run("EVAL", ENDLESS, 0)).toMatchObject({ status: 503 });
    // The gateway must not kill the script, which may belong to another client.
    expect(await gateway.client.run("SCRIPT", "KILL")).toMatchObject({ json: { result: "OK" } });
    await vi.waitFor(async () => expect(await gateway.command("PING")).toBe("PONG"), 5000);
  });
});

test("startGateway rejects with EADDRINUSE and leaves no Redis process behind if the port is in use", async () => {
  const gateway = await startOne();
  await expect(startGateway({ port: gateway.port })).rejects.toMatchObject({ code: "EADDRINUSE" });
  expect(enginesOf(process.pid)).toHaveLength(1);
});
