import { redisServerPath } from "./redis-process.ts";
import { startRedisServer } from "./redis-server.ts";

/** A Redis or Valkey server to run a test suite on. */
export interface TestEngine {
  /** The name shown in the suite title. */
  readonly name: "embedded Valkey" | "redis-server";
  /** Starts an empty server. */
  start(): Promise<RunningEngine>;
}

/** A running engine. Can be passed as options to the gateway. */
export interface RunningEngine {
  /** The `redis://…` URL, or undefined if the gateway runs its own server. */
  readonly redisUrl?: string;
  /** Restarts the server on the same port. Undefined if the gateway does that itself. */
  restart?(): Promise<void>;
  /** Stops the engine. */
  stop(): Promise<void>;
}

const embeddedEngine: TestEngine = {
  name: "embedded Valkey",
  start: async () => ({ stop: async () => {} }),
};

const redisEngine: TestEngine = {
  name: "redis-server",
  start: async () => {
    const server = await startRedisServer();
    return { redisUrl: server.url, restart: () => server.restart(), stop: () => server.stop() };
  },
};

let warnedRedisMissing = false;

/**
 * Returns `redis-server` as an engine. If it isn't installed, logs a warning and returns `null`.
 *
 * @throws Error if it's missing and `CI=true`.
 */
export function realRedis(): TestEngine | null {
  if (redisServerPath() !== null) return redisEngine;
  const message = "redis-server is not installed: tests that need a real redis-server";
  if (isCi()) throw new Error(`${message} cannot run`);
  if (!warnedRedisMissing) console.warn(`NOT RUN: ${message} (npm test explains how to install it)`);
  warnedRedisMissing = true;
  return null;
}

/**
 * Returns the engines to test on: `redis-server` if installed, otherwise the gateway's embedded Valkey.
 *
 * @throws Error like {@link realRedis}.
 * @example
 * ```ts
 * describe.each(engines())("P1 on $name", async (engine) => {
 *   const running = await engine.start();
 *   const gateway = await startGateway({ port: 0, ...running });
 * });
 * ```
 */
export function engines(): readonly TestEngine[] {
  const realEngine = realRedis();
  return [realEngine ?? embeddedEngine];
}

/** Whether this is CI, where a missing program causes a failure instead of a warning. */
export function isCi(): boolean {
  return !["", "0", "false"].includes(process.env.CI ?? "");
}
