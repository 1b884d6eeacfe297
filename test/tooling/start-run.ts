import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync } from "node:fs";
import { dirname, join, matchesGlob } from "node:path";
import { expect, vi } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { descendants, isListening, type ProcessInfo, runningProcesses } from "../support/list-processes.ts";
import { tempFolder } from "../support/temp-folder.ts";

export const ROOT: string = join(import.meta.dirname, "../..");
const EXIT_WAIT_OPTIONS = { timeout: 15_000, interval: 50 };

/** An environment that uses the given Node instead of the one on PATH. */
export const envWithNode = (node: string): NodeJS.ProcessEnv => ({
  ...process.env,
  PATH: `${dirname(node)}:${process.env.PATH}`,
  NO_COLOR: "1",
});

/**
 * Runs `npm start` as a process group leader, as a terminal would.
 *
 * @param options - A repository clone, the Node executable's path, and ports (default: free ports).
 */
export async function startRun(
  args: readonly string[],
  options: { folder: string; node: string; gatewayPort?: number; workerPort?: number },
) {
  const { gatewayPort = await freePort(), workerPort = await freePort(), folder, node } = options;
  const child = spawn(
    node,
    ["scripts/start.mjs", "--port", `${gatewayPort}`, "--worker-port", `${workerPort}`, ...args],
    { cwd: folder, detached: true, stdio: ["ignore", "pipe", "pipe"], env: envWithNode(node) },
  );
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
  const closed = once(child, "close");
  const pid = child.pid ?? Number.NaN;
  let knownDescendants: ProcessInfo[] = [];
  // Finds known descendants, plus newer processes that share the group or mention the Worker's port.
  const remainingProcesses = () =>
    runningProcesses().filter(
      (running) =>
        knownDescendants.some(({ pid, command }) => pid === running.pid && command === running.command) ||
        running.group === pid ||
        new RegExp(`\\b${workerPort}\\b`).test(running.command),
    );
  return {
    pid,
    gatewayPort,
    workerPort,
    output: () => output,
    /** Waits until the output contains `text`, then records the descendant processes for `expectNothingLeft`. */
    waitForOutput: async (text: string) => {
      const isDone = () => output.includes(text) || hasExited(child);
      await vi.waitUntil(isDone, { timeout: 90_000, interval: 20 }).catch(() => {});
      expect(output).toContain(text);
      knownDescendants = descendants(pid);
    },
    /** Sends a signal to the whole group, as the terminal does on Ctrl-C. */
    signalGroup: (signal: NodeJS.Signals) => process.kill(-pid, signal),
    /** Waits for the process to exit with this code or signal. */
    endsWith: async (outcome: number | NodeJS.Signals) => {
      await vi.waitFor(() => expect(hasExited(child), `still runs; it said:\n${output}`).toBe(true), {
        timeout: 60_000,
        interval: 20,
      });
      await closed;
      expect(child.exitCode ?? child.signalCode, output).toBe(outcome);
    },
    /** Waits until all processes exit and the ports close. */
    expectNothingLeft: async () => {
      await vi.waitFor(() => expect(remainingProcesses()).toEqual([]), EXIT_WAIT_OPTIONS);
      for (const port of [gatewayPort, workerPort])
        await vi.waitFor(async () => expect(await isListening(port)).toBe(false), EXIT_WAIT_OPTIONS);
    },
    // Kill any processes left by a failed test.
    [Symbol.asyncDispose]: async () => {
      if (!hasExited(child)) knownDescendants = descendants(pid);
      for (const { pid } of remainingProcesses()) killQuietly(pid);
      await closed;
    },
  };
}

function hasExited(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null;
}

function killQuietly(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch {}
}

/**
 * Copies the repository, excluding installed packages and files matching `ignored`. The copy lives outside the
 * repository because Node also resolves packages from parent folders.
 */
export function freshClone(ignored: readonly string[] = []) {
  const { path: folder, remove } = tempFolder("clone");
  const fileList = execFileSync("git", ["ls-files", "-co", "--exclude-standard"], {
    cwd: ROOT,
    encoding: "utf8",
  });
  for (const file of fileList.trim().split("\n")) {
    const isIgnored = ignored.some(
      (pattern) => matchesGlob(file, pattern) || matchesGlob(file, `${pattern}/**`),
    );
    if (!isIgnored && existsSync(join(ROOT, file))) cpSync(join(ROOT, file), join(folder, file));
  }
  return { folder, [Symbol.dispose]: remove };
}
