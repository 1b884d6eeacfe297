import { readdirSync, readFileSync } from "node:fs";

// The Lua files, and how a script is put together from them. All paths are relative to `packages/sdk`.

export const SDK = new URL("../../packages/sdk/", import.meta.url);

/**
 * The folders with a `scripts/` folder, by the first part of their modules' names. Each `scripts/<name>.lua` is a script,
 * and `require('locks.queue')` is `scripts/lib/queue.lua` of `locks`.
 */
export const FOLDERS: Readonly<Record<string, string>> = { locks: "core/commands/", jobs: "cron/" };

/** Returns the text of a file. Tests pass their own, to see what a change of a script does. */
export type ReadFile = (path: string) => string;

export const readFile: ReadFile = (path) => readFileSync(new URL(path, SDK), "utf8");

/** A part of a script's source. It ends with a line break. */
export interface Part {
  readonly text: string;
  /** The file that it was made from, line by line. */
  readonly path?: string;
  /** Its name, if it is a module. */
  readonly module?: string;
}

/** Redis has no `require`, so a script brings its modules along. */
const REQUIRE: Part = { text: "local modules = {} local function require(name) return modules[name] end\n" };

function luaFilesIn(folder: string): string[] {
  const files = readdirSync(new URL(folder, SDK), { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.endsWith(".lua"))
    .map((file) => folder + file.replaceAll("\\", "/"))
    .sort();
}

export function listLuaFiles(): string[] {
  return Object.values(FOLDERS).flatMap((folder) => luaFilesIn(`${folder}scripts/`));
}

/** The paths of a folder's scripts, without its modules. */
export function listScripts(folder: string): string[] {
  return luaFilesIn(`${folder}scripts/`).filter((path) => !path.includes("/lib/"));
}

/** Removes comments, which have lines of their own, and indentation. Every line keeps its number. */
function strip(lua: string): string {
  return lua.replace(/^[ \t]*(--.*)?/gm, "");
}

function requiredBy(lua: string): string[] {
  return [...strip(lua).matchAll(/require\('([^']+)'\)/g)].map(([, name = ""]) => name);
}

function pathOfModule(name: string): string {
  const [prefix = "", file] = name.split(".");
  const folder = FOLDERS[prefix];
  if (!folder || !file) throw new Error(`require('${name}'): write 'locks.<file>' or 'jobs.<file>'.`);
  return `${folder}scripts/lib/${file}.lua`;
}

/** The parts of a script: its modules, each once and after those that it requires, then the script itself. */
export function assemble(script: string, read: ReadFile): Part[] {
  const modules = new Map<string, Part>();
  function add(module: string, requiredVia: readonly string[]): void {
    if (modules.has(module)) return;
    if (requiredVia.includes(module))
      throw new Error(`Lua modules require each other: ${[...requiredVia, module].join(" -> ")}`);
    const path = pathOfModule(module);
    const lua = read(path);
    for (const other of requiredBy(lua)) add(other, [...requiredVia, module]);
    const text = `modules['${module}'] = (function() ${strip(lua).trimEnd()} end)()\n`;
    modules.set(module, { module, path, text });
  }

  const own = { path: script, text: strip(read(script)) };
  for (const module of requiredBy(own.text)) add(module, []);
  return modules.size === 0 ? [own] : [REQUIRE, ...modules.values(), own];
}
