import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { isCi } from "../../packages/dev/testing/node/redis-test-engines.ts";
import { onRealEngine } from "../support/fixture.ts";
import { type CliProcess, setupCli, WAIT_OPTIONS } from "./cli.ts";

const obeys = (signal: string) =>
  `trap "echo told; exit 5" ${signal}; echo ready; while :; do sleep 0.05; done`;
/** Ignores signals and prints its PID. */
const STUBBORN = `trap "echo told" TERM INT; echo pid $$; while :; do sleep 0.05; done`;

const pidIn = (out: string) => Number(/pid (\d+)/.exec(out)?.[1]);

function runs(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Runs as PID 1, as in a container without an init process to reap orphans. */
const asProcessOne = (words: readonly string[]) => {
  const rights = process.getuid?.() === 0 ? [] : ["--map-root-user"];
  return ["unshare", ...rights, "--pid", "--fork", "--mount-proc", "--kill-child", ...words];
};

/** Mimics `docker stop`: sends SIGTERM to PID 1, then SIGKILL after 10 seconds. */
async function stop({ pid, ended }: CliProcess): Promise<{ code: number | null; out: string }> {
  const one = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8"));
  process.kill(one, "SIGTERM");
  const killing = setTimeout(() => process.kill(one, "SIGKILL"), 10_000);
  const { code, out } = await ended;
  clearTimeout(killing);
  return { code, out };
}

onRealEngine("holdfast lock signal handling", (fixture) => {
  const cli = setupCli(() => fixture.gateway);
  const look = (name: string) => fixture.client().locks.inspect(name);

  it("forwards signals to the command, exits with the command's exit code, and releases the lock", async () => {
    const signals = ["INT", "TERM", "HUP", "QUIT", "USR1", "USR2"];
    const ends = signals.map(async (signal) => {
      const name = fixture.name();
      const held = cli.start(["lock", name, "--", "sh", "-c", obeys(signal)]);
      await held.waitForOutput("ready");
      held.child.kill(`SIG${signal}` as NodeJS.Signals);
      const { code, out } = await held.ended;
      return { signal, code, out, held: (await look(name)).held };
    });
    expect(await Promise.all(ends)).toEqual(
      signals.map((signal) => ({ signal, code: 5, out: "ready\ntold\n", held: false })),
    );
  });

  it("kills a command that is still running on the second SIGINT if there is no terminal", async () => {
    const name = fixture.name();
    const held = cli.start(["lock", name, "--", "sh", "-c", STUBBORN]);
    await held.waitForOutput("pid");
    held.child.kill("SIGINT");
    await held.waitForOutput("told");
    held.child.kill("SIGINT");
    expect((await held.ended).code).toBe(137);
    expect((await look(name)).held).toBe(false);
  });

  it("leaves the queue and exits on SIGTERM while waiting for the lock", async () => {
    const name = fixture.name();
    // The lease outlasts the test, so only the signal can end the wait.
    await fixture.client().locks.acquire(name, { ttlMs: 3_600_000 });
    const waiting = cli.start(["lock", name, "--", "echo", "ran"]);
    await vi.waitFor(async () => expect((await look(name)).waiting).toBe(1), WAIT_OPTIONS);
    waiting.child.kill("SIGTERM");
    expect(await waiting.ended).toMatchObject({ code: 143, out: "" });
    expect((await look(name)).waiting).toBe(0);
  });

  it("exits on SIGTERM while waiting for a server that accepts connections but never responds", async () => {
    const silent = createServer();
    await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
    const { port } = silent.address() as AddressInfo;
    const connected = once(silent, "connection");
    const env = {
      UPSTASH_REDIS_REST_URL: "",
      UPSTASH_REDIS_REST_TOKEN: "",
      HOLDFAST_REDIS_URL: `redis://127.0.0.1:${port}`,
    };
    const waiting = cli.start(["lock", fixture.name(), "--", "echo", "ran"], { env });
    await connected;
    waiting.child.kill("SIGTERM");
    expect(await waiting.ended).toMatchObject({ code: 143, out: "" });
    silent.close();
  });

  describe("when holdfast itself is killed (SIGKILL)", () => {
    it("the command gets SIGTERM, and is killed before its lease expires", async () => {
      const name = fixture.name();
      const held = cli.start(["lock", name, "--ttl", "3s", "--grace", "500ms", "--", "sh", "-c", STUBBORN]);
      await held.waitForOutput("pid");
      const pid = pidIn(held.out());
      held.child.kill("SIGKILL");
      await held.waitForOutput("told");
      await vi.waitFor(() => expect(runs(pid)).toBe(false), WAIT_OPTIONS);
      expect((await look(name)).held).toBe(true);
      await (await fixture.client().locks.acquire(name)).release();
    });

    it.skipIf(process.platform !== "linux")(
      "the command gets SIGTERM even if holdfast is killed just as the command starts",
      async () => {
        const work = `trap "echo told; exit" TERM; kill -KILL $PPID; while :; do sleep 0.05; done`;
        const starts = Array.from({ length: 5 }, () =>
          cli.start(["lock", fixture.name(), "--", "sh", "-c", work]),
        );
        for (const held of starts) await held.waitForOutput("told");
      },
    );
  });

  describe.skipIf(process.platform !== "linux")("when running as PID 1 in a container", () => {
    beforeEach(({ skip }) => {
      const [program = "", ...args] = asProcessOne(["true"]);
      const { status, stderr, error } = spawnSync(program, args, { encoding: "utf8" });
      if (status === 0) return;
      const message =
        `the PID 1 tests need unshare, which failed (${error?.message ?? stderr.trim()}). ` +
        "On Ubuntu, allow it until the next reboot with: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0";
      if (isCi()) throw new Error(message);
      console.warn(`NOT RUN: ${message}`);
      skip();
    });

    it.each<string[]>([
      ["a shell waiting for a child process", "sleep 60 & echo ready; wait; echo next"],
      ["a process that ignores SIGTERM", `(trap "" TERM; sleep 60) & echo ready; sleep 60`],
      ["a stopped process", "echo ready; kill -STOP $$; echo next"],
      [
        "an orphaned process that is never reaped",
        "sleep 60 & echo ready; wait",
        "--ttl",
        "1h",
        "--grace",
        "30m",
      ],
    ])(
      "exits and releases the lock on SIGTERM if the command includes %s",
      async (_what, work = "", ...options) => {
        const name = fixture.name();
        const held = cli.start(["lock", name, ...options, "--", "sh", "-c", work], {
          wrapCommand: asProcessOne,
        });
        await held.waitForOutput("ready");
        expect(await stop(held)).toEqual({ code: 143, out: "ready\n" });
        expect((await look(name)).held).toBe(false);
      },
    );
  });
});
