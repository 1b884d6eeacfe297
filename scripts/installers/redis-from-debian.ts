import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempDisposableSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { findProgram } from "../../packages/dev/testing/node/redis-process.ts";

/**
 * Unpacks Debian's or Ubuntu's Redis and any missing libraries under `home`, unless it's already there. Doesn't need
 * root or install anything system-wide.
 *
 * @returns the folder containing `redis-server`.
 * @throws Error if apt-get is missing or a command fails. Includes the command's output.
 */
export function unpackFromDebian(home: string): string {
  const folder = join(home, "debian");
  const launcher = join(folder, "launcher/redis-server");
  if (existsSync(launcher)) return dirname(launcher);
  if (findProgram("apt-get") === null)
    throw new Error("can't download the Debian package: apt-get was not found");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(dirname(launcher), { recursive: true });
  unpackPackages(["redis-server", "redis-tools"], folder);
  const libraries = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.so(?:\.|$)/.test(file))
    .map((file) => dirname(join(folder, file)));
  const libraryPath = [...new Set(libraries)].join(":");
  const command = `LD_LIBRARY_PATH=${quote(libraryPath)} exec ${quote(join(folder, "usr/bin/redis-server"))}`;
  runOrThrow("/bin/sh", ["-c", `${command} --version`]);
  // Written last to mark the install as complete. `exec` lets signals from tests reach the server.
  writeFileSync(launcher, `#!/bin/sh\n${command} "$@"\n`, { mode: 0o755 });
  return dirname(launcher);
}

/**
 * Downloads its own copy of apt's package lists, because the system's lists may be missing or stale, and only root can
 * update them.
 */
function unpackPackages(names: readonly string[], folder: string): void {
  using tempDir = mkdtempDisposableSync(join(tmpdir(), "holdfast-apt-"));
  const [lists, archives] = [join(tempDir.path, "lists"), join(tempDir.path, "archives")];
  const settings = [`Dir::State::Lists=${lists}`, `Dir::Cache=${tempDir.path}`, "Debug::NoLocking=true"];
  const aptArgs = ["-qq", ...settings.flatMap((setting) => ["-o", setting])];
  for (const parent of [lists, archives]) mkdirSync(join(parent, "partial"), { recursive: true });
  // Don't retry, so an unreachable, unrelated repository doesn't cause delays.
  runOrThrow("apt-get", [...aptArgs, "-o", "Acquire::Retries=0", "update"]);
  const downloadOnlyFlags = ["--download-only", "--reinstall", "--no-install-recommends"];
  runOrThrow("apt-get", [...aptArgs, "install", "--yes", ...downloadOnlyFlags, ...names]);
  for (const file of readdirSync(archives).filter((name) => name.endsWith(".deb")))
    runOrThrow("dpkg-deb", ["--extract", join(archives, file), folder]);
}

/** @throws Error if not running as root on Debian, or with apt-get's output if it fails. */
export function installOnDebian(name: string): void {
  if (process.getuid?.() !== 0 || findProgram("apt-get") === null)
    throw new Error("automatic installation requires root on Debian, so nothing was installed");
  console.error(`${name} is missing; installing it with apt-get`);
  runOrThrow("apt-get", ["-qq", "update"]);
  runOrThrow("apt-get", ["-qq", "install", "--yes", "--no-install-recommends", name]);
}

function runOrThrow(command: string, args: readonly string[]): void {
  const { status, error, stdout, stderr } = spawnSync(command, args, {
    env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
    stdio: ["ignore", "pipe", "pipe"],
    encoding: "utf8",
    timeout: 300_000,
  });
  if (status === 0) return;
  const output = `${stdout ?? ""}${stderr ?? ""}`.trim().split("\n").slice(-5).join("\n");
  throw new Error(`${command} ${args.join(" ")} failed: ${error?.message ?? `exit ${status}`}\n${output}`);
}

function quote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
