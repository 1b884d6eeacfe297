import { readFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import { cronClient } from "../cron/client-helpers.ts";
import { read } from "../docs/fault-injection/code-samples.ts";
import { blocksOf } from "../docs/markdown-code-blocks.ts";
import { onRealEngine } from "../support/fixture.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

const PAGE = "docs/reference/cli.md";

/**
 * Prints its PID once the command has exited, and runs until stdin closes. It reads a copy, because a background
 * process's own stdin is /dev/null.
 */
const WORK = `while kill -0 "$1" 2>/dev/null; do sleep 0.05; done; echo pid $$; read -r line <&3; echo ended`;
const command = (start: string) => ["--", "sh", "-c", `exec 3<&0; ${start}`, WORK];
const BACKGROUND = `sh -c "$0" work $$ &`;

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

  async function start(args: readonly string[], script: string) {
    const running = cli.start([...args, ...command(script)]);
    await running.waitForOutput(/pid \d+\n/);
    return { ...running, workPid: Number(/pid (\d+)/.exec(running.out())?.[1]) };
  }

  describe.skipIf(process.platform !== "linux")("on Linux", () => {
    it.each([
      ["with &", BACKGROUND, 0],
      ["by a command that fails", `${BACKGROUND} exit 3`, 3],
      ["in another session", `setsid ${BACKGROUND}`, 0],
      ["without the environment or the descriptor", `env -i 9>&- ${BACKGROUND}`, 0],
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
      ["another session", `setsid ${BACKGROUND}`],
    ])("are stopped by SIGTERM, and the exit code is 143, if they're in %s", async (_where, script) => {
      const running = await start(["lock", fixture.name()], script);
      running.child.kill("SIGTERM");
      expect((await running.ended).code).toBe(143);
      expect(isRunning(running.workPid)).toBe(false);
    });

    it("are stopped at the time limit, and the run is recorded as failed", async () => {
      const job = fixture.name();
      const running = await start(["run", "--job", job, "--occurrence", "1", "--at-most", "4s"], BACKGROUND);
      expect((await running.ended).code).toBe(75);
      expect(isRunning(running.workPid)).toBe(false);
      expect(await cronClient(fixture).cron.history(job)).toMatchObject([
        { state: "failed", error: expect.stringMatching(/--at-most time limit.*background processes/) },
      ]);
    });

    it("are stopped if holdfast itself is killed", async () => {
      const running = await start(["lock", fixture.name()], `setsid sh -c 'eval "$0"; sleep 30' "$0" $$ &`);
      running.child.kill("SIGKILL");
      await vi.waitFor(() => expect(isRunning(running.workPid)).toBe(false), WAIT_OPTIONS);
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
