import { spawnSync } from "node:child_process";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { findProgram } from "../../packages/dev/testing/node/redis-process.ts";

export function findCondaInstaller(): string | undefined {
  return ["micromamba", "mamba", "conda"].find((name) => findProgram(name) !== null);
}

/**
 * Installs a server from conda-forge under `home`, unless it's already there.
 *
 * @param server - Name and version, such as "valkey-server=9.1.0".
 * @returns its `bin` folder, which always contains a `redis-server`.
 * @throws Error if there's no installer or it fails. Includes the installer's output.
 */
export function installFromConda(server: string, home: string): string {
  const folder = join(home, server);
  if (!isComplete(folder, server)) {
    const installer = findCondaInstaller();
    if (installer === undefined)
      throw new Error("micromamba was not found, so the server can't be installed from conda-forge");
    rmSync(folder, { recursive: true, force: true });
    const createArgs = ["create", "--yes", "--quiet", "--prefix", folder, "--override-channels"];
    const { status, stdout, stderr } = spawnSync(
      installer,
      [...createArgs, "--channel", "conda-forge", server],
      {
        encoding: "utf8",
      },
    );
    if (status !== 0) throw new Error(`${installer} failed to install ${server}: ${stderr || stdout}`);
  }
  return join(folder, "bin");
}

/** Conda writes a package's `conda-meta` entry after all its files. */
function isComplete(folder: string, server: string): boolean {
  try {
    return readdirSync(join(folder, "conda-meta")).some((file) => file.startsWith(server.replace("=", "-")));
  } catch {
    return false;
  }
}
