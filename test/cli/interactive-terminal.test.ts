import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { onceKeyOfRequest } from "../../packages/sdk/http/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { KEY, startService } from "../client/start-lock-service.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

const CTRL_C = "\u0003";
const quoted = (word: string) => `'${word.replaceAll("'", `'\\''`)}'`;

/** script(1) provides a terminal and forwards keystrokes. `holdfast` in `line` expands to the CLI command. */
const atTerminal = (line: string) => (words: readonly string[]) => [
  "script",
  "-qec",
  line.replace("holdfast", () => words.map(quoted).join(" ")),
  "/dev/null",
];

/** Whether a process is running and not a zombie. */
function works(pid: number): boolean {
  try {
    return !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return false;
  }
}

onRealEngine("the holdfast CLI in a terminal", (fixture) => {
  const cli = setupCli(() => fixture.gateway);
  beforeEach(({ skip }) => skip(process.platform !== "linux", "needs script(1) and /proc of Linux"));

  describe("Ctrl-C has the same effect as without holdfast", () => {
    /** Counts SIGINTs and exits when `q` is pressed. */
    const counts = `
      let n = 0;
      process.on("SIGINT", () => console.log("told " + ++n));
      process.stdin.on("data", (keys) => String(keys).includes("q") && process.exit(7));
      console.log("ready");`;

    it("a command that handles SIGINT receives exactly one per Ctrl-C", async () => {
      const held = cli.start(["lock", fixture.name(), "--", process.execPath, "-e", counts], {
        wrapCommand: atTerminal("exec holdfast"),
      });
      await held.waitForOutput("ready");
      for (const n of [1, 2, 3]) {
        held.child.stdin?.write(CTRL_C);
        await held.waitForOutput(`told ${n}`);
      }
      held.child.stdin?.write("q\n");
      const { code, out } = await held.ended;
      expect([code, out.match(/told/g)?.length]).toEqual([7, 3]);
    });

    it.each([
      ["while the command runs", "free", (name: string) => ["lock", name]],
      ["while a job runs", "free", (name: string) => ["run", "--job", name, "--occurrence", "1"]],
      ["while waiting for the lock", "held", (name: string) => ["lock", name]],
    ])("Ctrl-C stops the enclosing shell loop %s", async (_when, state, command) => {
      const name = fixture.name();
      const { locks } = fixture.client();
      if (state === "held") await locks.acquire(name);
      const loop = cli.start([...command(name), "--", "sh", "-c", "echo ready; sleep 30"], {
        wrapCommand: atTerminal(`bash --norc -c 'for i in 1 2; do "$@"; echo next; done' bash holdfast`),
      });
      if (state === "free") await loop.waitForOutput("ready");
      else await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(1), WAIT_OPTIONS);
      loop.child.stdin?.write(CTRL_C);
      const { code, out } = await loop.ended;
      expect([code, out]).toEqual([130, expect.not.stringContaining("next")]);
    });
  });

  const ours = `sh -c 'echo ours $$; exec "$@"' sh`;
  it.each([
    ["Ctrl-C", atTerminal(`${ours} holdfast`)],
    ["SIGTERM", atTerminal(`${ours} holdfast`)],
    [
      "SIGTERM without a terminal",
      (words: readonly string[]) => ["sh", "-c", `echo ours $$; exec "$@"`, "sh", ...words],
    ],
  ])(
    "after %s, the lock is held until the command's child processes have also exited",
    async (how, through) => {
      const name = fixture.name();
      // The outer shell exits immediately on the signal; the inner one takes longer.
      const inner = `trap "sleep 0.6; echo tidied; exit" INT TERM; echo ready; while :; do sleep 0.05; done`;
      const held = cli.start(["lock", name, "--", "sh", "-c", `sh -c '${inner}'; echo next`], {
        wrapCommand: through,
      });
      await held.waitForOutput("ready");
      if (how === "Ctrl-C") held.child.stdin?.write(CTRL_C);
      else process.kill(Number(/ours (\d+)/.exec(held.out())?.[1]), "SIGTERM");
      const next = await fixture.client().locks.acquire(name);
      expect(held.out()).toContain("tidied");
      await next.release();
      expect((await held.ended).out).not.toContain("next");
    },
  );

  it("`break` releases only the lease shown in its prompt, not a later holder's lease", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const shown = await locks.acquire(name);
    const asking = cli.start(["break", name, "--reason", "it hangs"], {
      wrapCommand: atTerminal("holdfast"),
    });
    await asking.waitForOutput("[y/N]");
    await shown.release();
    const next = await locks.acquire(name);
    asking.child.stdin?.write("y\n");
    expect((await asking.ended).out).toContain("Nothing was released: that lease has already ended.");
    expect((await locks.inspect(name)).lastFence).toBe(next.fence);
    expect((await locks.inspect(name)).held).toBe(true);

    const again = cli.start(["break", name, "--reason", "it hangs"], { wrapCommand: atTerminal("holdfast") });
    await again.waitForOutput("[y/N]");
    again.child.stdin?.write("y\n");
    expect((await again.ended).out).toContain(`Broken: "${name}".`);
    expect((await locks.inspect(name)).held).toBe(false);
  });

  it.each(["a database", "the service"])(
    "`break` releases more than 100 holders through %s, and spares one that came during its prompt",
    async (backend) => {
      await using service = backend === "the service" ? await startService({ history: {} }) : undefined;
      const name = fixture.name();
      const locks = service?.directLocks ?? fixture.client().locks;
      const pool = locks.semaphore(name, { permits: 150 });
      for (let i = 0; i < 130; i++) await pool.acquire({ ttlMs: 600_000 });
      const asking = cli.start(["break", name, "--reason", "they hang"], {
        wrapCommand: atTerminal("holdfast"),
        ...(service && { env: { HOLDFAST_URL: service.url, HOLDFAST_API_KEY: KEY } }),
      });
      await asking.waitForOutput("[y/N]");
      const { fence } = await pool.acquire();
      asking.child.stdin?.write("y\n");
      const { out } = await asking.ended;
      expect((await locks.inspect(name)).holders.map((holder) => holder.fence)).toEqual([fence]);
      expect(out).toContain("and 30 more permits");
    },
  );

  it("`break --forget-request` hides the typed credential, and deletes only the result shown in its prompt", async () => {
    const once = createOnce({ store: restStore({ url: fixture.gateway.url, token: TOKEN }) });
    const requestKey = fixture.name();
    const key = await onceKeyOfRequest("Bearer s3cret", requestKey);
    async function answer(typed: string, meanwhile?: () => Promise<unknown>) {
      const asking = cli.start(["break", "--forget-request", requestKey, "--reason", "refunded"], {
        wrapCommand: atTerminal("holdfast"),
      });
      await asking.waitForOutput("Caller");
      asking.child.stdin?.write("Bearer s3cret\n");
      await asking.waitForOutput("[y/N]");
      await meanwhile?.();
      asking.child.stdin?.write(typed);
      const { code, out } = await asking.ended;
      expect(out).not.toContain("s3cret");
      return { code, out };
    }
    await once(key, () => "first");
    expect(await answer("n\n")).toEqual({ code: 1, out: expect.stringContaining("canceled") });
    expect(await once.peek(key)).toMatchObject({ result: "first" });

    const runAgain = () => once.forget(key).then(() => once(key, () => "second"));
    expect(await answer("y\n", runAgain)).toEqual({
      code: 1,
      out: expect.stringContaining("Another call with this key ran in the meantime"),
    });
    expect(await once.peek(key)).toMatchObject({ result: "second" });

    expect(await answer("y\n")).toEqual({ code: 0, out: expect.stringContaining("Forgotten") });
    expect(await once.peek(key)).toEqual({ state: "free" });
  });

  it.each([
    ["Ctrl-C", CTRL_C, 130],
    ["Ctrl-D", "\u0004", 1],
  ])("%s at the `break` confirmation prompt leaves the lock held", async (_key, pressed, exitCode) => {
    const lease = await fixture.client().locks.acquire(fixture.name());
    const asking = cli.start(["break", lease.name, "--reason", "it hangs"], {
      wrapCommand: atTerminal("holdfast"),
    });
    await asking.waitForOutput("[y/N]");
    asking.child.stdin?.write(pressed);
    const { code, out } = await asking.ended;
    expect([code, out]).toEqual([exitCode, expect.not.stringContaining("Error")]);
    expect(await lease.release()).toBe("released");
  });

  describe("if the command leaves a process in the background", () => {
    const start = async (name: string) => {
      const work = `sleep 60 & echo work $! ours $PPID`;
      const held = cli.start(["lock", name, "--grace", "1s", "--", "sh", "-c", work], {
        // The shell survives Ctrl-C and keeps the terminal open.
        wrapCommand: atTerminal(`trap : INT; holdfast; echo code $?; sleep 20`),
      });
      await held.waitForOutput("waiting for its background processes");
      const [, workPid, ourPid] = /work (\d+) ours (\d+)/.exec(held.out()) ?? [];
      return { held, workPid: Number(workPid), ourPid: Number(ourPid) };
    };

    it.each([
      ["with &", "sleep 60 &"],
      ["with job control", "set -m; sleep 60 &"],
      ["without the environment", "env -i sleep 60 &"],
    ])("the lock is held until it exits, and it's named, if it was started %s", async (_how, work) => {
      const name = fixture.name();
      const held = cli.start(["lock", name, "--", "sh", "-c", `${work} echo work $!`], {
        wrapCommand: atTerminal("holdfast; echo code $?"),
      });
      await held.waitForOutput(/waiting for its background processes: .*\r\n/);
      const workPid = Number(/work (\d+)/.exec(held.out())?.[1]);
      expect(held.out()).toContain(`processes: sleep (PID ${workPid}).`);
      expect((await fixture.client().locks.inspect(name)).held).toBe(true);
      process.kill(workPid);
      await held.waitForOutput("code 0");
    });

    it("neither a daemon nor the terminal's other processes hold the lock", async () => {
      const fifo = cli.file("started");
      // The neighbor leaves an orphan in our process group while the command runs.
      const neighbor = `mkfifo ${fifo}; (read -r line <${fifo}; (sleep 60 & echo other $!); echo >${fifo}) &`;
      const script = `echo >${fifo}; read -r line <${fifo}; setsid sleep 60 & echo daemon $!`;
      const held = cli.start(["lock", fixture.name(), "--", "sh", "-c", script], {
        wrapCommand: atTerminal(`${neighbor} holdfast; echo code $?; sleep 20`),
      });
      await held.waitForOutput("code 0");
      const pids = [...held.out().matchAll(/(?:other|daemon) (\d+)/g)].map(([, pid]) => Number(pid));
      expect(pids.map(works)).toEqual([true, true]);
      for (const pid of pids) process.kill(pid);
    });

    it("Ctrl-C stops the process and releases the lock", async () => {
      const name = fixture.name();
      const { held, workPid } = await start(name);
      held.child.stdin?.write(CTRL_C);
      await held.waitForOutput("code 130");
      expect(works(workPid)).toBe(false);
      expect((await fixture.client().locks.inspect(name)).held).toBe(false);
    });

    it("the process is stopped if holdfast itself is killed", async () => {
      const { workPid, ourPid } = await start(fixture.name());
      process.kill(ourPid, "SIGKILL");
      await vi.waitFor(() => expect(works(workPid)).toBe(false), WAIT_OPTIONS);
    });
  });

  describe("holdfast lock kills the command's whole process tree", () => {
    /** A shell with a child, with an orphan, and with a process in its own session. All ignore SIGTERM. */
    const stubborn = (what: string) => `trap "" TERM; echo ${what} $$; while :; do sleep 0.05; done`;
    const tree = [
      `(sh -c '${stubborn("orphan")}' &)`,
      `setsid sh -c '${stubborn("session")}' &`,
      `sh -c '${stubborn("child")}'`,
      "echo next step",
    ].join("\n");
    const start = async (name: string) => {
      const held = cli.start(["lock", name, "--ttl", "3s", "--grace", "500ms", "--", "sh", "-c", tree], {
        // The shell keeps running, like an interactive one.
        wrapCommand: atTerminal(`sh -c 'echo ours $$; exec "$@"' sh holdfast; sleep 20`),
      });
      const pidOf = async (what: string) => {
        const line = new RegExp(`${what} (\\d+)`);
        await held.waitForOutput(line);
        return Number(line.exec(held.out())?.[1]);
      };
      const pids = [await pidOf("orphan"), await pidOf("session"), await pidOf("child")];
      return { held, pids, ours: await pidOf("ours") };
    };

    it("all processes exit if the lock is lost", async () => {
      const name = fixture.name();
      const { held, pids } = await start(name);
      expect(pids.map(works)).toEqual([true, true, true]);
      await fixture.client().locks.forceRelease(name);
      await held.waitForOutput("the lock was lost; the command exited with code");
      expect(pids.map(works)).toEqual([false, false, false]);
      expect(held.out()).not.toContain("next step");
    });

    it("all processes exit before the lock becomes free if holdfast itself is killed", async () => {
      const name = fixture.name();
      const { pids, ours } = await start(name);
      process.kill(ours, "SIGKILL");
      const next = await fixture.client().locks.acquire(name);
      expect(pids.map(works)).toEqual([false, false, false]);
      await next.release();
    });
  });
});
