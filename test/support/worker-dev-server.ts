import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, vi } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { userEnvironment } from "./install-package.ts";
import { isListening } from "./list-processes.ts";

interface WorkerDevOptions {
  readonly port: number;
  readonly gatewayPort: number;
  /** Default: `npm run dev --`. */
  readonly command?: readonly [string, ...string[]];
}

/**
 * Runs `npm run dev` in a Worker project and calls `callback` once the service is healthy. Then simulates Ctrl-C and
 * expects the Worker and its database to exit.
 */
export async function withWorkerDev(
  folder: string,
  { port, gatewayPort, command: [program, ...args] = ["npm", "run", "dev", "--"] }: WorkerDevOptions,
  callback: (url: string) => Promise<void>,
): Promise<void> {
  const child = spawn(program, [...args, "--port", `${port}`, "--inspector-port", `${await freePort()}`], {
    cwd: folder,
    // Use this workspace's Node, because wrangler requires version 22 or later.
    env: {
      ...userEnvironment(),
      CLOUDFLARE_CF_FETCH_ENABLED: "false",
      WRANGLER_SEND_METRICS: "false",
      WRANGLER_WRITE_LOGS: "false",
    },
    stdio: ["ignore", "ignore", "inherit"],
    detached: true,
  });
  const childExited = once(child, "close");
  try {
    await vi.waitUntil(async () => child.exitCode !== null || (await isListening(port)), {
      timeout: 90_000,
      interval: 250,
    });
    const url = `http://localhost:${port}`;
    expect((await fetch(`${url}/healthz`)).status).toBe(200);
    await callback(url);
  } finally {
    if (child.pid && child.exitCode === null) process.kill(-child.pid, "SIGINT");
    await childExited;
  }
  await vi.waitFor(
    async () => expect([await isListening(port), await isListening(gatewayPort)]).toEqual([false, false]),
    15_000,
  );
}
