import { expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

const ISO = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

onRealEngine("holdfast ls, inspect, break, history", (fixture) => {
  const cli = setupCli(() => fixture.gateway);

  it("ls prints a table with no escape sequences if stdout is not a terminal", async () => {
    const prefix = `${fixture.name()}:`;
    const { locks } = fixture.client();
    await locks.acquire(`${prefix}mutex`, { metadata: { host: "web-1", pid: 7 } });
    await locks.semaphore(`${prefix}pool`, { permits: 4 }).acquire({ weight: 3 });
    await locks.readWrite(`${prefix}日本語`).read.acquire();
    // Lock names must not inject terminal control sequences.
    await locks.acquire(`${prefix}\u001b[31m\u202e`);
    const { code, out } = await cli.run(["ls", "--prefix", prefix]);
    expect(code).toBe(0);
    const shown = out
      .trimEnd()
      .split("\n")
      .map((line) => line.split(/ {2,}/));
    expect(shown).toEqual([
      ["NAME", "KIND", "STATE", "WAITING", "HELD FOR", "FREE IN", "BY"],
      [`${prefix}\\u{1b}[31m\\u{202e}`, "mutex", "held", "0", expect.any(String), expect.any(String), "-"],
      [`${prefix}mutex`, "mutex", "held", "0", expect.any(String), expect.any(String), "web-1:7"],
      [`${prefix}pool`, "semaphore", "3 of 4", "0", expect.any(String), expect.any(String), "-"],
      [`${prefix}日本語`, "readwrite", "1 reading", "0", expect.any(String), expect.any(String), "-"],
    ]);
    expect(out).not.toContain("\u001b");
  });

  it("ls omits finished once() keys, and shows a released lock as free, after the held ones", async () => {
    const namespace = crypto.randomUUID();
    const options = { store: restStore({ url: fixture.gateway.url, token: TOKEN }), namespace };
    const once = createOnce(options);
    await createLocks(options).request("ended", () => {});
    await once("finished", () => {});
    const { result } = await once("running", () => cli.run(["ls", "--namespace", namespace]));
    expect(result.out.split("\n").map((line) => line.split(/ +/).slice(0, 3).join(" "))).toEqual([
      "NAME KIND STATE",
      "once:running mutex held",
      "ended mutex free",
      "",
    ]);
  });

  it("inspect --json and ls --json use the same structure for held and unknown locks", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const lease = await locks.acquire(name, { metadata: { job: 1 } });
    const contender = { hash: expect.stringMatching(/^[0-9a-f]{40}$/), mode: "exclusive", weight: 1 };
    const held = {
      name,
      kind: "mutex",
      held: true,
      capacity: 1,
      used: 1,
      waiting: 0,
      lastFence: lease.fence,
      holders: [
        {
          ...contender,
          fence: lease.fence,
          since: expect.stringMatching(ISO),
          renewedAt: null,
          expiresAt: expect.stringMatching(ISO),
          metadata: { job: 1 },
        },
      ],
      waiters: [],
    };
    const json = async (...args: string[]) => JSON.parse((await cli.run([...args, "--json"])).out);
    expect(await json("inspect", name)).toEqual(held);
    expect(await json("ls", "--prefix", name)).toEqual({ locks: [held] });
    expect(await json("inspect", `${name}-nothing`)).toEqual({
      name: `${name}-nothing`,
      kind: null,
      held: false,
      capacity: null,
      used: 0,
      waiting: 0,
      lastFence: 0,
      holders: [],
      waiters: [],
    });
    expect(await json("ls", "--prefix", `${name}-nothing`)).toEqual({ locks: [] });
  });

  it("inspect --watch prints updates until it is interrupted", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const watching = cli.start(["inspect", name, "--watch", "100ms", "--json"]);
    await watching.waitForOutput(/"held":false.*\n/);
    const lease = await locks.acquire(name);
    await watching.waitForOutput(/"held":true.*\n/);
    await lease.release();
    await watching.waitForOutput(/"held":true.*\n(?:.*\n)*.*"held":false.*\n/);
    watching.child.kill("SIGINT");
    expect((await watching.ended).signal).toBe("SIGINT");
  });

  it("inspect shows waiters", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const lease = await locks.acquire(name);
    const next = fixture.client().locks.acquire(name, { metadata: "me" });
    await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(1), WAIT_OPTIONS);
    const { out } = await cli.run(["inspect", name]);
    expect(out).toMatch(
      /\n\nWAITER +PLACE +MODE +WEIGHT +WAITS FOR +METADATA\n\w{10} +1 +exclusive +1 +\S+ +"me"\n/,
    );
    await lease.release();
    await (await next).release();
  });

  it("inspect shows readers and writers without weights", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const lease = await locks.readWrite(name).write.acquire();
    const next = fixture.client().locks.readWrite(name).read.acquire();
    await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(1), WAIT_OPTIONS);
    const { out } = await cli.run(["inspect", name]);
    expect(out).toMatch(/\n\w{10} +writer +- +\d+ .*\n\w{10} +1 +reader +- /s);
    await lease.release();
    await (await next).release();
  });

  it("break requires a reason and confirmation, and with --fence releases only the matching lease", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const { fence } = await locks.acquire(name);
    expect((await cli.run(["break", name, "--yes"])).err).toContain("--reason");
    const unasked = await cli.run(["break", name, "--reason", "gone"]);
    expect(unasked).toMatchObject({
      code: 64,
      err: "holdfast: Can't ask for confirmation without a terminal. Pass --yes to skip the prompt.\n",
    });
    const breaks = async (chosen: number) =>
      JSON.parse(
        (await cli.run(["break", name, "--reason", "x", "-y", "--json", "--fence", `${chosen}`])).out,
      );
    expect(await breaks(fence - 1)).toEqual({ name, broken: false });
    expect((await locks.inspect(name)).held).toBe(true);
    expect(await breaks(fence)).toEqual({ name, broken: true });
    expect((await locks.inspect(name)).held).toBe(false);
    expect((await cli.run(["break", name, "--reason", "gone", "-y"])).out).toBe(`"${name}" was not held.\n`);
  });

  it("history lists a job's runs, or lists jobs if no job name is given", async () => {
    const job = fixture.name();
    for (const exit of ["1", "0", "0"])
      await cli.run(["run", "--job", job, "--occurrence", "a", "--", "sh", "-c", `exit ${exit}`]);
    const { out } = await cli.run(["history", job]);
    const rows = out.split("\n").map((line) => line.split(/ {2,}/).slice(1, 4));
    expect(rows.slice(0, 4)).toEqual([
      ["OCCURRENCE", "STATE", "ATTEMPT"],
      ["a", "skipped: succeeded", "2"],
      ["a", "succeeded", "2"],
      ["a", "failed", "1"],
    ]);
    const { jobs } = JSON.parse((await cli.run(["history", "--prefix", job, "--json"])).out);
    expect(jobs).toMatchObject([{ job, overdue: false, schedule: null, latest: { occurrence: "a" } }]);
    expect(JSON.parse((await cli.run(["history", job, "--limit", "1", "--json"])).out).runs).toHaveLength(1);
  });

  it("shell completion suggests commands, options, and option values", async () => {
    const complete = async (...words: string[]) => (await cli.run(["complete", "--", ...words])).out;
    expect(await complete("ins")).toContain("inspect\t");
    expect(await complete("lock", "--k")).toContain("--kind\t");
    expect(await complete("lock", "--kind", "")).toContain("semaphore");
  });
});
