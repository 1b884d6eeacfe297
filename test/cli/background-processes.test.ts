import { readFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import { cronClient } from "../cron/client-helpers.ts";
import { read } from "../docs/fault-injection/code-samples.ts";
import { blocksOf } from "../docs/markdown-code-blocks.ts";
import { onRealEngine } from "../support/fixture.ts";
import { type StartOptions, setupCli, WAIT_OPTIONS } from "./cli.ts";

const PAGE = "docs/reference/cli.md";

/**
 * Prints its PID once the command has exited, and runs until stdin closes. It reads a copy, because a background
 * process's own stdin is /dev/null.
 */
const WORK = `while kill -0 "$1" 2>/dev/null; do sleep 0.05; done; echo pid $$; read -r line <&3; echo ended`;
const command = (start: string) => ["--", "sh", "-c", `exec 3<&0; ${start}`, WORK];
const BACKGROUND = `sh -c "$0" work $$ &`;
/** Job control gives each background job its own process group. Without a terminal, only bash has it. */
const IN_OTHER_GROUP = `bash --norc -c 'set -m; env -i sh -c "$0" work $1 &' "$0" $$`;

function isRunning(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return false;
  }
}

onRealEngine("a command's background processes", (fixture) => {
  const cli = setupCli(() => fixture.gateway);
  const isHeld = async (name: string) => (await fixture.client().locks.inspect(name)).held;

  async function start(args: readonly string[], script: string, options?: StartOptions) {
    const running = cli.start([...args, ...command(script)], options);
    await running.waitForOutput(/pid \d+\n/);
    return { ...running, workPid: Number(/pid (\d+)/.exec(running.out())?.[1]) };
  }

  describe.skipIf(process.platform !== "linux")("on Linux", () => {
    it.each([
      ["with &", BACKGROUND, 0],
      ["by a command that fails", `${BACKGROUND} exit 3`, 3],
      ["in another process group", IN_OTHER_GROUP, 0],
      ["without the environment", `env -i ${BACKGROUND}`, 0],
    ])("hold the lock until they exit if they were started %s", async (_how, script, code) => {
      const name = fixture.name();
      const running = await start(["lock", name], script);
      expect((await cli.run(["lock", name, "--no-wait", "--", "true"])).code).toBe(1);
      running.child.stdin?.end();
      expect(await running.ended).toMatchObject({ code, out: expect.stringContaining("ended"), err: "" });
      expect(await isHeld(name)).toBe(false);
    });

    it("keep a job's run in progress", async () => {
      const job = fixture.name();
      const run = ["run", "--job", job, "--occurrence", "1"];
      const running = await start(run, BACKGROUND);
      expect((await cli.run([...run, "--", "true"])).code).toBe(75);
      running.child.stdin?.end();
      expect((await running.ended).code).toBe(0);
      expect(await cronClient(fixture).cron.look(job, "1")).toMatchObject({ state: "succeeded" });
    });

    it.each([
      ["the command's group", BACKGROUND],
      ["another group", IN_OTHER_GROUP],
    ])("are stopped by SIGTERM, and the exit code is 143, if they're in %s", async (_where, script) => {
      const running = await start(["lock", fixture.name()], script);
      running.child.kill("SIGTERM");
      expect((await running.ended).code).toBe(143);
      expect(isRunning(running.workPid)).toBe(false);
    });

    it("are stopped and named at the time limit, and the run is recorded as failed", async () => {
      const job = fixture.name();
      const running = await start(["run", "--job", job, "--occurrence", "1", "--at-most", "4s"], BACKGROUND);
      const { code, err } = await running.ended;
      const error = `background processes were stopped: sh (PID ${running.workPid}). To leave a daemon running`;
      expect([code, err]).toEqual([75, expect.stringContaining(error)]);
      expect(isRunning(running.workPid)).toBe(false);
      expect(await cronClient(fixture).cron.history(job)).toMatchObject([
        { state: "failed", error: expect.stringContaining(error) },
      ]);
    });

    it("are stopped if holdfast itself is killed", async () => {
      const running = await start(["lock", fixture.name()], `sh -c 'eval "$0"; sleep 30' "$0" $$ &`);
      running.child.kill("SIGKILL");
      await vi.waitFor(() => expect(isRunning(running.workPid)).toBe(false), WAIT_OPTIONS);
    });

    it.each(["CI", "GITHUB_ACTIONS"])("are named without their arguments if %s is set", async (variable) => {
      // Like npm, this program copies its arguments to its title.
      const program = `process.title = "up s3cret"; console.log("pid " + process.pid); fs.readSync(3, Buffer.alloc(1))`;
      const script = `mkfifo $FIFO; "$NODE" -e '${program}' >$FIFO & head -n 1 $FIFO`;
      const env = { [variable]: "true", NODE: process.execPath, FIFO: cli.file(variable) };
      const running = await start(["lock", fixture.name()], script, { env });
      const message = `holdfast: the command exited; waiting for its background processes: up (PID ${running.workPid}).\n`;
      await vi.waitFor(() => expect(running.err()).toBe(message), WAIT_OPTIONS);
      running.child.stdin?.end();
      expect(await running.ended).toMatchObject({ code: 0, err: message });
    });

    it("are counted instead of named after the first five", async () => {
      const script = "for i in 1 2 3 4 5 6 7; do cat <&3 & done; echo pid $!";
      const running = await start(["lock", fixture.name()], script, { env: { CI: "true" } });
      await vi.waitFor(
        () => expect(running.err()).toMatch(/: (cat \(PID \d+\), ){5}and 2 more\.\n$/),
        WAIT_OPTIONS,
      );
      running.child.stdin?.end();
      expect((await running.ended).code).toBe(0);
    });

    it("don't include a program that daemonizes itself and keeps its descriptors, like ssh-agent", async () => {
      const run = ["run", "--job", fixture.name(), "--occurrence", "1", "--at-most", "8s", "--shell", "--"];
      const script = "setsid sleep 60 >/dev/null 2>&1 & echo $!";
      const { code, out } = await cli.run([...run, script]);
      expect([code, isRunning(Number(out))]).toEqual([0, true]);
      process.kill(Number(out));
      expect(await cli.run([...run, script])).toMatchObject({ code: 0, out: "" });
    });

    it("don't include a daemon that is started as the reference shows", async () => {
      const sample =
        blocksOf("app", PAGE, read(PAGE)).find(({ note }) => note === "crontab/daemon.sh")?.code ?? "";
      const log = cli.file("server.log");
      const script = sample
        .replace("./server", () => `sh -c 'echo $$; exec sleep 60'`)
        .replace("server.log", log);
      const name = fixture.name();
      expect((await cli.run(["lock", name, "--", "sh", "-c", script])).code).toBe(0);
      expect(await isHeld(name)).toBe(false);
      await vi.waitFor(() => expect(readFileSync(log, "utf8")).toMatch(/\d\n/), WAIT_OPTIONS);
      const pid = Number(readFileSync(log, "utf8"));
      expect(isRunning(pid)).toBe(true);
      process.kill(pid);
    });
  });
});
