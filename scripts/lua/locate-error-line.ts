import { KEY_LOCKING } from "../../packages/sdk/core/store/store.ts";
import { createLinker } from "./linker.ts";
import { FOLDERS, listScripts, readFile } from "./source-files.ts";

const KEY_LOCKING_LINES = countLines(KEY_LOCKING);

/**
 * Maps a line number in a server error to its source. Key locking prepends a line to the script, and the error doesn't
 * show whether it was used, so both cases are reported.
 */
export function describeErrorLine(name: string, line: number): string {
  const withKeyLocking = locate(name, line - KEY_LOCKING_LINES);
  const withoutKeyLocking = locate(name, line);
  if (!withKeyLocking && !withoutKeyLocking)
    throw new Error(`no source file has line ${line} of the script "${name}".`);
  return [
    `If it ran with key locking (on Upstash and the gateway, unless it is marked @plain):\n${withKeyLocking ?? "no such line"}`,
    `If it ran without key locking (as on Redis and Valkey):\n${withoutKeyLocking ?? "no such line"}`,
  ].join("\n\n");
}

/** Returns a script line's source as "path:line: text", or `undefined` if there is none. */
export function locate(name: string, line: number): string | undefined {
  const scripts = Object.values(FOLDERS).flatMap(listScripts);
  const script = scripts.find((path) => path.endsWith(`/${name}.lua`));
  if (!script)
    throw new Error(`there is no script "${name}". Use the name of a .lua file, such as "acquire".`);
  let remainingLines = line;
  for (const { origins, text } of createLinker(readFile)(script)) {
    const origin = origins[remainingLines - 1];
    if (origin)
      return `packages/sdk/${origin.path}:${origin.line}: ${readFile(origin.path).split("\n")[origin.line - 1]?.trim()}`;
    remainingLines -= countLines(text);
  }
  return undefined;
}

function countLines(text: string): number {
  return text.split("\n").length - 1;
}
