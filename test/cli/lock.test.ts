import { readFile, rm, writeFile } from "node:fs/promises";
import { describe, expect, it, vi } from "vitest";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { matchesLock } from "../support/match-requests-by-lock.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

onRealEngine("holdfast lock", (fixture) => {
  const cli = setupCli(() => fixture.gateway);
  const look = (name: string) => fixture.client().locks.inspect(name);

  it("runs two commands with the same lock name sequentially, with increasing fencing tokens", async () => {
    const name = fixture.name();
    const log = cli.file(`${name}.log`);
    const work = `echo start $HOLDFAST_FENCE >> ${log}; sleep 0.3; echo end >> ${log}`;
    const both = [1, 2].map(() => cli.run(["lock", name, "--shell", "--", work]));
    for (const { code, err } of await Promise.all(both)) expect({ code, err }).toEqual({ code: 0, err: "" });
    const lines = (await readFile(log, "utf8")).trim().split("\n");
    expect(lines.map((line) => line.split(" ")[0])).toEqual(["start", "end", "start", "end"]);
    expect(Number(lines[2]?.split(" ")[1])).toBeGreaterThan(Number(lines[0]?.split(" ")[1]));
    expect((await look(name)).held).toBe(false);
  });

  it("lets readers overlap but blocks a writer, and enforces --permits for a semaphore", async () => {
    const name = fixture.name();
    const readers = [1, 2].map(() => cli.start(["lock", name, "--kind", "read", "--", "cat"]));
    await vi.waitFor(async () => expect((await look(name)).used).toBe(2), WAIT_OPTIONS);
    expect((await cli.run(["lock", name, "--kind", "write", "-n", "--", "true"])).code).toBe(1);
    for (const { child } of readers) child.stdin?.end();
    for (const { ended } of readers) expect((await ended).code).toBe(0);

    const few = fixture.name();
    const semaphore = ["lock", few, "--kind", "semaphore", "--permits", "1"];
    const first = cli.start([...semaphore, "--", "cat"]);
    await vi.waitFor(async () => expect((await look(few)).used).toBe(1), WAIT_OPTIONS);
    expect((await cli.run([...semaphore, "-n", "--", "true"])).code).toBe(1);
    first.child.stdin?.end();
    expect((await first.ended).code).toBe(0);
  });

  it.each([
    ["the command's exit code", ["sh", "-c", "exit 7"], 7],
    ["code 0 if the command succeeds", ["true"], 0],
    ["code 128 + n if signal n kills the command", ["sh", "-c", "kill -KILL $$"], 137],
    ["code 127 if the command does not exist", ["no-such-command-here"], 127],
    ["code 126 if the command is not executable", ["/"], 126],
  ])("exits with %s, and releases the lock", async (_case, command, expected) => {
    const name = fixture.name();
    expect((await cli.run(["lock", name, "--", ...command])).code).toBe(expected);
    expect((await look(name)).held).toBe(false);
  });

  it("renews the lock while the command runs, and passes stdin and stdout through", async () => {
    const name = fixture.name();
    const held = cli.start(["lock", name, "--ttl", "2s", "--", "cat"]);
    held.child.stdin?.write("hello\n");
    await held.waitForOutput("hello");
    const { lastFence } = await look(name);
    await vi.waitFor(async () => {
      const { held, holders } = await look(name);
      expect(held).toBe(true);
      expect(Date.now() - (holders[0]?.since ?? Number.NaN)).toBeGreaterThan(2600);
      expect(holders[0]?.fence).toBe(lastFence);
    }, WAIT_OPTIONS);
    held.child.stdin?.end();
    expect(await held.ended).toMatchObject({ code: 0, out: "hello\n" });
  });

  it("runs the command after waiting in the queue", async () => {
    const name = fixture.name();
    const lease = await fixture.client().locks.acquire(name);
    const waiting = cli.start(["lock", name, "--", "echo", "mine"]);
    await vi.waitFor(async () => expect((await look(name)).waiting).toBe(1), WAIT_OPTIONS);
    expect((await look(name)).waiters[0]?.metadata).toMatchObject({ pid: waiting.pid, command: "echo" });
    await lease.release();
    expect(await waiting.ended).toMatchObject({ code: 0, out: "mine\n", err: "" });
  });

  describe("when someone else holds the lock", () => {
    it.each([
      ["code 1 with --no-wait", ["--no-wait"], 1],
      ["code 42 with -n -E 42", ["-n", "-E", "42"], 42],
      ["code 1 with --wait 0", ["--wait", "0"], 1],
      ["code 0 with -w 500ms --conflict-exit-code 0", ["-w", "500ms", "--conflict-exit-code", "0"], 0],
    ])("skips the command and exits with %s", async (_case, options, expected) => {
      const name = fixture.name();
      await fixture.client().locks.acquire(name);
      const { code, out, err } = await cli.run(["lock", name, ...options, "--", "echo", "ran"]);
      expect({ code, out }).toEqual({ code: expected, out: "" });
      expect(err).toMatch(
        /^holdfast: the lock "name-\d+" is held by someone else, last acquired \S+ ago\.\n$/,
      );
    });
  });

  it("exits with code 69 instead of the conflict code if the database goes down during a short wait", async () => {
    const { name } = await fixture.client().locks.acquire(fixture.name());
    // Fail every request after the one that tries the lock and the one that joins the queue.
    let requests = 0;
    const isForLock = matchesLock(name);
    fixture.gateway.faults.inject({
      action: "status",
      status: 503,
      times: Number.POSITIVE_INFINITY,
      when: (...request) => isForLock(...request) && ++requests > 2,
    });
    expect((await cli.run(["lock", name, "-w", "3s", "-E", "0", "--", "true"])).code).toBe(69);
  });

  it("P10 passes the lock name, kind, and fencing token to the command, but no secrets from --connection", async () => {
    const name = fixture.name();
    const file = cli.file(`${name}.env`);
    const { url } = fixture.gateway;
    const connection = `UPSTASH_REDIS_REST_URL=${url}\nUPSTASH_REDIS_REST_TOKEN="${TOKEN}"\n`;
    await writeFile(file, `${connection}HOLDFAST_NAMESPACE=from-file\nA_SECRET=from-file\n`);
    /** Empty variables are treated as unset. */
    const env = { UPSTASH_REDIS_REST_URL: "", UPSTASH_REDIS_REST_TOKEN: "" };
    const lock = ["lock", name, "--connection", file, "--", "env"];
    const { out } = await cli.run(lock, { env });
    expect(out).not.toContain(TOKEN);
    const { lastFence } = await fixture.client({ namespace: "from-file" }).locks.inspect(name);
    const ours = out.split("\n").filter((line) => /^HOLDFAST|SECRET/.test(line));
    expect(ours.sort()).toEqual([
      `HOLDFAST_FENCE=${lastFence}`,
      "HOLDFAST_KIND=mutex",
      `HOLDFAST_NAME=${name}`,
    ]);
    await rm(file);
    expect(await cli.run(lock, { env })).toMatchObject({ code: 78, out: "" });
  });
});
