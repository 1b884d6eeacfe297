import { mkdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { installFromConda } from "./conda.ts";
import { unpackFromDebian } from "./debian.ts";

const MODULES = fileURLToPath(new URL("../../node_modules", import.meta.url));

export function serversHome(modules: string = MODULES): string {
  return join(modules, ".servers");
}

/**
 * Installs a server from conda-forge, falling back to Debian, and links it as `redis-server` for npm and pnpm scripts.
 *
 * @throws Error explaining why both sources failed.
 */
export function bringRedisServer(modules: string = MODULES): void {
  const programs = installFromFirstSource(serversHome(modules));
  const link = join(modules, ".bin/redis-server");
  mkdirSync(join(modules, ".bin"), { recursive: true });
  rmSync(link, { force: true });
  symlinkSync(join(programs, "redis-server"), link);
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
