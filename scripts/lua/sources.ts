import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";

// The Lua files. All paths are relative to `packages/sdk`.

export const SDK = new URL("../../packages/sdk/", import.meta.url);

/**
 * The rooms with a `lua/` folder, by the first part of their modules' names. Each `lua/<name>.lua` is a script, and
 * `require('locks.queue')` is `lua/lib/queue.lua` of `locks`. What is generated from them goes to the room's `commands/`.
 */
export const FOLDERS: Readonly<Record<string, string>> = {
  locks: "core/",
  runs: "runs/",
  once: "once/",
  jobs: "cron/",
  first: "first/",
};

/** Returns the text of a file. Tests pass their own, to see what a change of a script does. */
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

/** The paths of a folder's scripts, without its modules. */
export function listScripts(folder: string): string[] {
  return luaFilesIn(`${folder}lua/`).filter((path) => !isModule(path));
}

function isModule(path: string): boolean {
  return path.includes("/lib/");
}

/** The names of all modules, those of `locks` first. */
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
      `require('${name}'): write '<room>.<file>', with one of ${Object.keys(FOLDERS).join(", ")}.`,
    );
  return `${folder}lua/lib/${file}.lua`;
}
