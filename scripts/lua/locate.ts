import { createLinker } from "./link.ts";
import { FOLDERS, listScripts, readFile } from "./sources.ts";

/**
 * The file and line that became this line of a script, as "path:line: text". On Upstash a script has one more line in
 * front, for key locking, so subtract 1 from the line in its error.
 */
export function locate(name: string, line: number): string {
  const scripts = Object.values(FOLDERS).flatMap(listScripts);
  const script = scripts.find((path) => path.endsWith(`/${name}.lua`));
  if (!script)
    throw new Error(`there is no script "${name}". Use the name of a .lua file, such as "acquire".`);
  let rest = line;
  for (const { origin, text } of createLinker(readFile)(script)) {
    const found = origin?.lines[rest - 1];
    if (origin && found)
      return `packages/sdk/${origin.path}:${found}: ${readFile(origin.path).split("\n")[found - 1]?.trim()}`;
    rest -= text.split("\n").length - 1;
  }
  throw new Error(`no source file has line ${line} of the script "${name}".`);
}
