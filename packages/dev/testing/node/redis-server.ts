import type { ChildProcess } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort } from "./free-port.ts";
import {
  hasExited,
  killProcess,
  RedisStartError,
  redisServerPath,
  spawnRedis,
  startReaper,
} from "./redis-process.ts";

const MAX_PORT_ATTEMPTS = 5;

/** Signals that don't terminate a Redis server. */
const NONFATAL_SIGNALS: ReadonlySet<NodeJS.Signals> = new Set([
  "SIGSTOP",
  "SIGTSTP",
  "SIGCONT",
  "SIGHUP",
  "SIGPIPE",
]);

/** Options for {@link startRedisServer}. */
export interface RedisServerOptions {
  /** The executable: a path, or a name on `PATH`. Default: the result of {@link redisServerPath}. */
  path?: string;
  /** Additional `redis-server` arguments, such as `["--appendonly", "yes"]`. They override the defaults. */
  args?: readonly string[];
  /** The port on 127.0.0.1. Default: a free port. */
  port?: number;
}

/** A `redis-server` process. */
export interface RedisServer extends AsyncDisposable {
  /** `redis://127.0.0.1:<port>`. */
  readonly url: string;
  readonly port: number;
  /** The process ID. Changes after {@link RedisServer.restart}. */
  readonly pid: number;
  /** Whether the process exists, even if frozen. */
  readonly running: boolean;
  /**
   * Sends a signal. Resolves when the process exits, or immediately for nonfatal signals such as `SIGSTOP` (which
   * freezes it with connections open) and `SIGCONT`.
   *
   * @param signal default `SIGKILL`, which simulates a crash.
   */
  kill(signal?: NodeJS.Signals): Promise<void>;
  /** Restarts the server with the same port and data folder. A running server is shut down first. */
  restart(): Promise<void>;
  /** Stops the server and removes its data. Can be called repeatedly. */
  stop(): Promise<void>;
}

/**
 * Starts a real `redis-server` on a free local port, with its own data folder and no persistence. Resolves when it
 * responds. The server stops automatically when this process exits. Requires a POSIX system.
 *
 * @throws Error if `redis-server` isn't installed or doesn't start. The message includes its last log lines.
 * @example
 * ```ts
 * await using redis = await startRedisServer({ args: ["--appendonly", "yes"] });
 * await redis.kill(); // as in a crash
 * await redis.restart(); // same port, same data
 * ```
 */
export async function startRedisServer(options: RedisServerOptions = {}): Promise<RedisServer> {
  const path = redisServerPath(options.path);
  if (path === null) throw new Error("redis-server is not installed (not found on PATH)");
  const args = options.args ?? [];
  const folder = await mkdtemp(join(tmpdir(), "holdfast-redis-"));
  const reaper = startReaper(folder);
  const spawnOnPort = (port: number): Promise<ChildProcess> =>
    spawnRedis({ path, port, folder, args, onProcess: reaper.watch });
  const cleanup = async (): Promise<void> => {
    reaper.dismiss();
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  };

  let child: ChildProcess;
  let port: number;
  try {
    [child, port] = await startOnPort(options.port, spawnOnPort);
  } catch (error) {
    await cleanup();
    throw error;
  }
  let stopPromise: Promise<void> | undefined;

  const server: RedisServer = {
    url: `redis://127.0.0.1:${port}`,
    port,
    get pid() {
      return child.pid ?? 0;
    },
    get running() {
      return !hasExited(child);
    },
    async kill(signal = "SIGKILL") {
      if (NONFATAL_SIGNALS.has(signal)) child.kill(signal);
      else await killProcess(child, signal);
    },
    async restart() {
      if (stopPromise) throw new Error("cannot restart the server: it was stopped and its data was removed");
      if (!hasExited(child)) {
        // A frozen process can't shut down.
        child.kill("SIGCONT");
        await killProcess(child, "SIGTERM");
      }
      child = await spawnOnPort(port);
    },
    stop() {
      stopPromise ??= killProcess(child, "SIGKILL").then(cleanup);
      return stopPromise;
    },
    [Symbol.asyncDispose]: () => server.stop(),
  };
  return server;
}

/**
 * Another process may take a free port before the server listens, so this retries with a new one. It never retries
 * `requestedPort`.
 */
async function startOnPort(
  requestedPort: number | undefined,
  spawnOnPort: (port: number) => Promise<ChildProcess>,
): Promise<[ChildProcess, number]> {
  for (let attempt = 1; ; attempt++) {
    const port = requestedPort ?? (await freePort());
    try {
      return [await spawnOnPort(port), port];
    } catch (error) {
      const canRetry =
        requestedPort === undefined && error instanceof RedisStartError && attempt < MAX_PORT_ATTEMPTS;
      if (!canRetry) throw error;
    }
  }
}

export async function startServers(options: readonly RedisServerOptions[]): Promise<RedisServer[]> {
  const startResults = await Promise.allSettled(options.map(startRedisServer));
  const failedStart = startResults.find((startResult) => startResult.status === "rejected");
  const servers = startResults.flatMap((startResult) =>
    startResult.status === "fulfilled" ? [startResult.value] : [],
  );
  if (!failedStart) return servers;
  await stopServers(servers);
  throw failedStart.reason;
}

export async function stopServers(servers: readonly RedisServer[]): Promise<void> {
  await Promise.all(servers.map((server) => server.stop()));
}
