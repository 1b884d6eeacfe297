import { existsSync, mkdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { installFromConda } from "./redis-from-conda.ts";
import { unpackFromDebian } from "./redis-from-debian.ts";

const NODE_MODULES = join(import.meta.dirname, "../../node_modules");

export function serverInstallDir(nodeModules: string = NODE_MODULES): string {
  return join(nodeModules, ".servers");
}

/**
 * Installs a server from conda-forge, falling back to Debian, and links it as `redis-server` for npm and pnpm scripts.
 *
 * @throws Error explaining why both sources failed.
 */
export function installRedisServer(nodeModules: string = NODE_MODULES): void {
  const home = serverInstallDir(nodeModules);
  // pnpm removes the link when it completes a partial install, and restoring that takes no time.
  if (!existsSync(home)) console.error("Installing a Redis server (first run only)");
  const binDir = installFromFirstSource(home);
  const link = join(nodeModules, ".bin/redis-server");
  mkdirSync(join(nodeModules, ".bin"), { recursive: true });
  rmSync(link, { force: true });
  symlinkSync(join(binDir, "redis-server"), link);
}

function installFromFirstSource(home: string): string {
  const failures: string[] = [];
  for (const install of [() => installFromConda("valkey-server=9.1.0", home), () => unpackFromDebian(home)])
    try {
      return install();
    } catch (error) {
      failures.push((error as Error).message);
    }
  throw new Error(failures.join("; "));
}
