import { assemble, FOLDERS, listScripts, readFile } from "./sources.ts";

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
  for (const { path, text } of assemble(script, readFile)) {
    const length = text.split("\n").length - 1;
    if (path && rest >= 1 && rest <= length)
      return `packages/sdk/${path}:${rest}: ${readFile(path).split("\n")[rest - 1]?.trim()}`;
    rest -= length;
  }
  throw new Error(`no source file has line ${line} of the script "${name}".`);
}
