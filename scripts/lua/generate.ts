import { createHash } from "node:crypto";
import { posix } from "node:path";
import { KEY_LOCKING } from "../../packages/sdk/core/store/store.ts";
import { assemble, FOLDERS, listScripts, type Part, type ReadFile, readFile } from "./sources.ts";

const HEADER = "// Made from scripts/**/*.lua by `npm run generate`. Do not edit.\n";

/** Names the rule, of the folder's `acknowledged.ts`, by which replicas must have what was written. */
const ACKNOWLEDGED = /^--@acknowledged (\w+)$/m;
/** The script uses keys that are not in KEYS. */
const PLAIN = /^--@plain$/m;

interface Assembled {
  readonly name: string;
  readonly lua: string;
  readonly parts: readonly Part[];
}

const sha1 = (text: string) => createHash("sha1").update(text).digest("hex");
const camelCase = (name: string) => name.replace(/[-.](\w)/g, (_, letter: string) => letter.toUpperCase());

/**
 * The generated files by path. Each folder has one with its scripts, and one with its Lua modules, so that a bundle
 * contains each of these once.
 */
export function generate(read: ReadFile = readFile): Map<string, string> {
  const files = new Map<string, string>();
  const modules = new Map<string, string>();
  for (const folder of Object.values(FOLDERS)) {
    const scripts = listScripts(folder).map((path) => ({
      name: posix.basename(path, ".lua"),
      lua: read(path),
      parts: assemble(path, read),
    }));
    files.set(`${folder}scripts.generated.ts`, scriptsFile(folder, scripts));
    for (const { module, text } of scripts.flatMap(({ parts }) => parts))
      if (module) modules.set(module, text);
  }
  for (const [prefix, folder] of Object.entries(FOLDERS)) {
    const constants = modulesWith(prefix, modules.keys()).map(
      (module) => `export const ${camelCase(module)}: string = ${JSON.stringify(modules.get(module))};\n`,
    );
    if (constants.length > 0) files.set(`${folder}modules.generated.ts`, HEADER + constants.join("\n"));
  }
  return files;
}

function modulesWith(prefix: string, modules: Iterable<string>): string[] {
  return [...new Set(modules)].filter((module) => module.startsWith(`${prefix}.`)).sort();
}

function scriptsFile(folder: string, scripts: readonly Assembled[]): string {
  const importLine = (names: readonly string[], path: string) => {
    const from = posix.relative(folder, path).replace(/^(?!\.)/, "./");
    return names.length === 0 ? "" : `import { ${names.join(", ")} } from "${from}";\n`;
  };
  const rules = new Set(scripts.flatMap(({ lua }) => ACKNOWLEDGED.exec(lua)?.[1] ?? []));
  const modules = scripts.flatMap(({ parts }) => parts.flatMap(({ module }) => module ?? []));
  return [
    HEADER,
    importLine(["type Script", "script"], "core/store/store.ts"),
    importLine([...rules].sort(), `${folder}acknowledged.ts`),
    ...Object.entries(FOLDERS).map(([prefix, other]) =>
      importLine(modulesWith(prefix, modules).map(camelCase), `${other}modules.generated.ts`),
    ),
    ...scripts.map(scriptConstant),
  ].join("");
}

function scriptConstant({ name, lua, parts }: Assembled): string {
  const source = parts.map(({ text }) => text).join("");
  const pieces = parts.map(({ module, text }) => (module ? camelCase(module) : JSON.stringify(text)));
  const values = [name, sha1(source), sha1(KEY_LOCKING + source)].map((text) => JSON.stringify(text));
  values.push(`() => ${pieces.join(" + ")}`);
  const rule = ACKNOWLEDGED.exec(lua)?.[1];
  if (PLAIN.test(lua)) values.push("{ plain: true }");
  else if (rule) values.push(`{ acknowledged: ${rule} }`);
  return `\nexport const ${camelCase(name)}Script: Script = /* @__PURE__ */ script(${values.join(", ")});\n`;
}
