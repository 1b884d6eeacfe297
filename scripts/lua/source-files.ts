import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";

// All paths are relative to `packages/sdk`.

export const SDK = new URL("../../packages/sdk/", import.meta.url);

/**
 * Directories that contain `lua/`, keyed by module name prefix. Each `lua/<name>.lua` is a script, and
 * `require('locks.queue')` resolves to `lua/lib/queue.lua` in the `locks` directory. Generated files go in each
 * directory's `commands/`.
 */
export const FOLDERS: Readonly<Record<string, string>> = {
  locks: "core/",
  runs: "runs/",
  once: "once/",
  jobs: "cron/",
  first: "first/",
};

/** Tests supply their own reader to try modified scripts. */
export type ReadFile = (path: string) => string;

export const readFile: ReadFile = (path) => readFileSync(new URL(path, SDK), "utf8");

function luaFilesIn(folder: string): string[] {
  const files = readdirSync(new URL(folder, SDK), { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.endsWith(".lua"))
    .map((file) => folder + file.replaceAll("\\", "/"))
    .sort();
}

export function listLuaFiles(): string[] {
  return Object.values(FOLDERS).flatMap((folder) => luaFilesIn(`${folder}lua/`));
}

export function listScripts(folder: string): string[] {
  return luaFilesIn(`${folder}lua/`).filter((path) => !isModule(path));
}

function isModule(path: string): boolean {
  return path.includes("/lib/");
}

/** All module names, with the `locks` modules first. */
export function listModules(): string[] {
  return Object.entries(FOLDERS).flatMap(([prefix, folder]) =>
    luaFilesIn(`${folder}lua/`)
      .filter(isModule)
      .map((path) => `${prefix}.${posix.basename(path, ".lua")}`),
  );
}

export function pathOfModule(name: string): string {
  const [prefix = "", file] = name.split(".");
  const folder = FOLDERS[prefix];
  if (!folder || !file)
    throw new Error(
      `require('${name}'): use '<prefix>.<file>', where the prefix is one of ${Object.keys(FOLDERS).join(", ")}.`,
    );
  return `${folder}lua/lib/${file}.lua`;
}
