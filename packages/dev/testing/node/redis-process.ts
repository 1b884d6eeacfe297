import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, closeSync, constants, openSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { delimiter, join, resolve, sep } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * Whether the process `pid` responds to PING on this port. The ID is checked because another server may have taken the
 * port first. A password error counts as a response.
 */
async function respondsToPing(port: number, pid: number): Promise<boolean> {
  const replies = await exchange(port, "PING\r\nINFO server\r\n");
  if (replies.startsWith("-NOAUTH")) return true;
  return replies.startsWith("+PONG") && new RegExp(`^process_id:${pid}\\r?$`, "m").test(replies);
}

const IDLE_TIMEOUT_MS = 1_000;

/** Returns all the text received once the connection closes or times out. */
export function exchange(port: number, commands: string): Promise<string> {
  return new Promise((resolve) => {
    let replies = "";
    const socket = connect({ port, host: "127.0.0.1" });
    socket.setEncoding("utf8");
    socket.setTimeout(IDLE_TIMEOUT_MS, () => socket.destroy());
    socket.on("connect", () => socket.write(`${commands}QUIT\r\n`));
    socket.on("data", (text: string) => {
      replies += text;
    });
    socket.on("error", () => {});
    socket.on("close", () => resolve(replies));
  });
}

/** A server can take many seconds to start on a busy machine. */
const START_TIMEOUT_MS = 60_000;
const POLL_INTERVAL_MS = 10;

interface RedisProcessOptions {
  path: string;
  port: number;
  folder: string;
  args: readonly string[];
  /** Called with the process ID before the server first responds. Called again with `undefined` when it exits. */
  onProcess: (pid: number | undefined) => void;
}

/** The process exited before responding, possibly because the port was taken. */
export class RedisStartError extends Error {
  override name = "RedisStartError";
}

export async function spawnRedis(options: RedisProcessOptions): Promise<ChildProcess> {
  const logPath = join(options.folder, "redis-server.log");
  const logDescriptor = openSync(logPath, "w");
  const child = spawn(options.path, buildServerArgs(options), {
    cwd: options.folder,
    stdio: ["ignore", logDescriptor, logDescriptor],
    // Use a separate process group so Ctrl-C doesn't stop the server before its clients.
    detached: true,
  });
  closeSync(logDescriptor);
  options.onProcess(child.pid);
  child.once("exit", () => options.onProcess(undefined));
  // The server must not keep the test process running. The reaper stops it afterwards.
  child.unref();
  let spawnError: Error | undefined;
  child.once("error", (error) => {
    spawnError = error;
  });
  const deadline = performance.now() + START_TIMEOUT_MS;
  while (performance.now() < deadline) {
    if (hasExited(child) || spawnError) break;
    if (child.pid !== undefined && (await respondsToPing(options.port, child.pid))) return child;
    await sleep(POLL_INTERVAL_MS);
  }
  await killProcess(child, "SIGKILL");
  throw new RedisStartError(`redis-server did not start on port ${options.port}\n${readLogTail(logPath)}`, {
    cause: spawnError,
  });
}

export async function killProcess(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (hasExited(child) || child.pid === undefined) return;
  child.ref();
  const exitPromise = once(child, "exit");
  child.kill(signal);
  await exitPromise;
}

export function hasExited(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null;
}

function buildServerArgs({ port, folder, args }: RedisProcessOptions): string[] {
  // `--save` options accumulate, so omit the default if the caller sets one.
  const saveArgs = args.includes("--save") ? [] : ["--save", ""];
  return [
    "--port",
    `${port}`,
    "--bind",
    "127.0.0.1",
    "--dir",
    folder,
    "--daemonize",
    "no",
    ...saveArgs,
    ...args,
  ];
}

function readLogTail(logPath: string): string {
  try {
    return readFileSync(logPath, "utf8").trimEnd().split("\n").slice(-5).join("\n");
  } catch {
    return "";
  }
}

/**
 * Finds the database server for development and tests.
 *
 * @param program - A path, or a name on `PATH`. Default: `HOLDFAST_REDIS_SERVER` if set, otherwise the first
 * `redis-server` or `valkey-server` on `PATH`.
 * @returns the absolute path, or `null` if not found.
 * @throws Error if the named program doesn't exist.
 */
export function redisServerPath(
  program: string | undefined = process.env.HOLDFAST_REDIS_SERVER,
): string | null {
  if (!program) return findProgram("redis-server") ?? findProgram("valkey-server");
  const path = findProgram(program);
  if (path === null) throw new Error(`the Redis server executable ${program} was not found`);
  return path;
}

export function findProgram(program: string): string | null {
  const folders = program.includes(sep) ? ["."] : (process.env.PATH ?? "").split(delimiter);
  for (const folder of folders) {
    if (folder === "") continue;
    const file = resolve(folder, program);
    try {
      accessSync(file, constants.X_OK);
      return file;
    } catch {
      // Not in this folder.
    }
  }
  return null;
}

/**
 * Kills a child process and removes its folder when this process exits for any reason. An exit handler wouldn't run
 * after SIGKILL, which test runners send to hung workers.
 */
export interface Reaper {
  /** Sets the process to kill; `undefined` if there is none. */
  watch(pid: number | undefined): void;
  /** Stops the reaper without killing or removing anything. */
  dismiss(): void;
}

// The script reads process IDs from a pipe until the pipe closes, then cleans up. Only this Node process has the pipe's
// write end, so the pipe closes when Node exits.
const REAPER_SCRIPT = `
pid=
while read -r line; do pid=$line; done
if [ -n "$pid" ]; then kill -KILL "$pid" 2>/dev/null; fi
rm -rf -- "$1"`;

export function startReaper(folder: string): Reaper {
  const reaperProcess = spawn("/bin/sh", ["-c", REAPER_SCRIPT, "reaper", folder], {
    stdio: ["pipe", "ignore", "ignore"],
    cwd: "/",
    // Use a separate session so Ctrl-C doesn't kill the reaper too.
    detached: true,
  });
  reaperProcess.unref();
  const pidPipe = reaperProcess.stdin as typeof reaperProcess.stdin & { unref?(): void };
  pidPipe.unref?.();
  // The test run must not fail if the reaper was killed.
  pidPipe.on("error", () => {});
  reaperProcess.on("error", () => {});
  return {
    watch: (pid) => void pidPipe.write(`${pid ?? ""}\n`),
    dismiss: () => void reaperProcess.kill("SIGKILL"),
  };
}
