import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import type { Fault } from "../index.ts";
import { describeEachEngine } from "./describe-each-engine.ts";

const TIMED_OUT = "ERR Error running script: execution timed out";
const REFUSED = "ERR The user executing the script can't publish to the channel mentioned in the command";
const PUBLISHES = "redis.call('SET', KEYS[1], 'x') return redis.call('PUBLISH', 'channel', 'message')";
/** Makes 3 calls, each with a visible effect. */
const PUSHES = "for i = 1, 3 do redis.call('RPUSH', KEYS[1], i) end return {'done', false, 7}";
const DONE = { result: ["done", null, 7] };

describeEachEngine("fault injection in Lua scripts", (server) => {
  const stop = (fault: Omit<Fault, "action"> = {}) =>
    server.gateway.faults.inject({ action: "stop-script", ...fault });
  const refusePublish = (times = 1) => server.gateway.faults.inject({ action: "refuse-publish", times });
  const pushed = () => server.gateway.command("LRANGE", "list", 0, -1);
  const run = (script: string, ...args: string[]) => server.client.run("EVAL", script, "1", "list", ...args);

  it.each([
    ["plain", PUSHES],
    ["allow-key-locking", `#!lua flags=allow-key-locking\n${PUSHES}`],
    ["#!lua", `#!lua\n${PUSHES}`],
  ])("stop-script stops a %s script after any number of calls and keeps its writes", async (_, script) => {
    const digest = createHash("sha1").update(script).digest("hex");
    const byDigest = async () => (await server.client.run("EVALSHA", digest, "1", "list")).json;
    const written: unknown[] = [];
    for (let afterCalls = 0; ; afterCalls++) {
      await server.gateway.command("DEL", "list");
      stop({ afterCalls });
      const answer = await run(script);
      const { calls, stopped } = server.gateway.faults.lastScript ?? {};
      written.push(await pushed());
      if (!stopped) {
        expect(answer).toMatchObject({ status: 200, json: DONE });
        expect(calls).toBe(3);
        break;
      }
      expect(answer).toMatchObject({ status: 400, json: { error: TIMED_OUT } });
      expect(calls).toBe(afterCalls);
    }
    expect(written).toEqual([[], ["1"], ["1", "2"], ["1", "2", "3"], ["1", "2", "3"]]);

    // Scripts called by digest are stopped too, and stay cached.
    await server.gateway.command("SCRIPT", "FLUSH");
    stop();
    expect(await byDigest()).toEqual({ error: "NOSCRIPT No matching script. Please use EVAL." });
    expect((await run(script)).json).toEqual({ error: TIMED_OUT });
    stop();
    expect(await byDigest()).toEqual({ error: TIMED_OUT });
    expect(await byDigest()).toEqual(DONE);
  });

  it("stop-script with afterCalls: Infinity counts the script's calls without stopping it", async () => {
    const before = server.gateway.faults.injected;
    stop({ afterCalls: Number.POSITIVE_INFINITY });
    expect((await run(PUSHES)).json).toEqual(DONE);
    expect(server.gateway.faults.lastScript).toEqual({ calls: 3, stopped: false });
    stop({ afterCalls: Number.POSITIVE_INFINITY });
    expect((await server.client.multiExec([["EVAL", "return nil", "0"]])).json).toEqual([{ result: null }]);
    expect(server.gateway.faults.injected).toBe(before);
  });

  it("stop-script stops only the first `times` scripts that match `when`, and no other commands", async () => {
    const before = server.gateway.faults.injected;
    stop({ times: 2, when: ({ commands }) => commands[0]?.includes("mine") === true });
    expect((await run(PUSHES, "other")).status).toBe(200);
    expect((await server.client.run("SET", "mine", "1")).status).toBe(200);
    for (const status of [400, 400, 200]) expect((await run(PUSHES, "mine")).status).toBe(status);
    expect(server.gateway.faults.injected - before).toBe(2);
  });

  it("stop-script stops one script in a pipeline or transaction, and the rest still run and are billed", async () => {
    const commands = [
      ["RPUSH", "list", "first"],
      ["EVAL", PUSHES, "1", "list"],
      ["EVAL", PUSHES, "1", "list"],
      ["LLEN", "list"],
    ];
    const answers = [{ result: 1 }, { error: TIMED_OUT }, DONE, { result: 5 }];
    await server.gateway.meter.reset();
    stop({ afterCalls: 1 });
    expect((await server.client.pipeline(commands)).json).toEqual(answers);
    expect(await server.gateway.meter.read()).toMatchObject({ commands: 4, billedCommands: 8 });
    await server.gateway.command("DEL", "list");
    stop({ afterCalls: 1 });
    expect((await server.client.multiExec(commands)).json).toEqual(answers);
  });

  it.each([
    ["pcall", "pcall(redis.call, 'RPUSH', KEYS[1], 'x')"],
    ["xpcall", "xpcall(function() redis.call('RPUSH', KEYS[1], 'x') end, function() end)"],
    ["redis.pcall", "redis.pcall('RPUSH', KEYS[1], 'x')"],
    ["_G.pcall", "_G.pcall(_G.redis.call, 'RPUSH', KEYS[1], 'x')"],
    ["a coroutine", "coroutine.resume(coroutine.create(redis.call), 'RPUSH', KEYS[1], 'x')"],
  ])("a script can't catch the stop-script error with %s", async (_, call) => {
    stop({ afterCalls: 2 });
    expect((await run(`${call} ${call} ${call} ${call} return 'survived'`)).json).toEqual({
      error: TIMED_OUT,
    });
    expect(await pushed()).toEqual(["x", "x"]);
    expect(server.gateway.faults.lastScript).toEqual({ calls: 2, stopped: true });
  });

  it("stop-script ends a script that retries a failing call forever", async () => {
    stop({ afterCalls: 1 });
    const answer = await run("repeat until pcall(redis.call, 'RPUSH', KEYS[1]) return 1");
    expect(answer.json).toEqual({ error: TIMED_OUT });
  });

  it.each([
    ["no return value", "redis.call('PING')"],
    ["a status reply", "return redis.call('SET', KEYS[1], 'x')"],
    ["ARGV", "return {#KEYS, #ARGV, ARGV[1]}"],
    ["a returned error", "return redis.error_reply('MYCODE no')"],
    ["a thrown error", "error({err = 'MYCODE no'})"],
    ["a comment at the end", "return 1 -- one"],
    ["an unknown command", "return redis.call('NOPE')"],
    ["a failed call", "redis.call('SET', KEYS[1], 1) return redis.call('LPOP', KEYS[1])"],
    [
      "a caught error",
      "redis.call('SET', KEYS[1], 1) return {tostring(select(2, pcall(redis.call, 'LPOP', KEYS[1])))}",
    ],
    ["a Lua error", "\nerror('here')"],
    ["a syntax error", "return ("],
  ])(
    "stop-script doesn't change the reply of a script it doesn't stop, except for line numbers: %s",
    async (_, script) => {
      const answer = async () => {
        const { status, text } = await run(script, "argument");
        return { status, text: text.replace(/ script: .*on @user_script:\d+\./, "") };
      };
      const expected = await answer();
      stop({ afterCalls: 9 });
      expect(await answer()).toEqual(expected);
    },
  );

  it("stop-script can be injected, and its result read, through /admin/faults", async () => {
    const { admin } = server;
    const inject = (body: unknown) => admin.ask("/admin/faults", { body });
    expect((await inject({ action: "stop-script", afterCalls: -1 })).status).toBe(400);
    expect((await inject({ action: "stop-script", afterCalls: 2, command: "eval" })).status).toBe(200);
    expect((await run(PUSHES)).json).toEqual({ error: TIMED_OUT });
    expect((await admin.ask("/admin/faults")).json).toMatchObject({
      lastScript: { calls: 2, stopped: true },
    });
  });

  it("refuse-publish fails the next script that calls PUBLISH and keeps its earlier writes", async () => {
    const before = server.gateway.faults.injected;
    refusePublish();
    // The rejected PUBLISH counts as a call.
    stop({ afterCalls: Number.POSITIVE_INFINITY, when: ({ commands }) => commands[0]?.[1] === PUBLISHES });
    expect((await run("return redis.call('GET', KEYS[1])")).json).toEqual({ result: null });
    expect((await run(PUBLISHES)).json).toEqual({ error: REFUSED });
    expect(server.gateway.faults.lastScript).toEqual({ calls: 2, stopped: false });
    expect(await server.gateway.command("GET", "list")).toBe("x");
    expect((await run(PUBLISHES)).json).toEqual({ result: 0 });
    expect(server.gateway.faults.injected - before).toBe(1);
  });

  it("a script can catch the refuse-publish error like any other command error", async () => {
    refusePublish(2);
    const value = await run("return redis.pcall('publish', 'channel', 'message').err");
    expect(value.json).toEqual({ result: REFUSED });
    const caught = await run("return {pcall(redis.call, 'PUBLISH', 'channel', 'message')}");
    expect(caught.json).toEqual({ result: [null, REFUSED] });
  });
});

describeEachEngine("an ACL user without channel permissions", (server) => {
  it("gets a permission error from Redis when publishing from a script or subscribing", async () => {
    await server.gateway.command("ACL", "SETUSER", "default", "resetchannels");
    try {
      const { json } = await server.client.run("EVAL", PUBLISHES, "1", "key");
      // The wording differs between Redis 7.0 and later engines.
      expect(json).toEqual({
        error: expect.stringMatching(/^ERR (The user executing the script|ACL failure)/),
      });
      const stream = await server.client.ask("/subscribe/channel");
      expect(stream).toMatchObject({ status: 400, json: { error: expect.stringMatching(/^NOPERM /) } });
    } finally {
      await server.gateway.command("ACL", "SETUSER", "default", "allchannels");
    }
  });
});
