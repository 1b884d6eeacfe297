import { createHash } from "node:crypto";
import { existsSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import { KEY_LOCKING } from "../../packages/sdk/core/store/store.ts";
import { createLinker } from "./linker.ts";
import { camelCase, joinParts, type Piece } from "./shared-source-fragments.ts";
import { FOLDERS, listScripts, type ReadFile, readFile, SDK } from "./source-files.ts";

const HEADER = "// Generated from ../lua/**/*.lua before each build and test run. Do not edit.\n";

/** `writeScripts` sets this variable, and Vitest's workers inherit it. */
const LINKED_ENV_VAR = "VITEST_LUA_IS_LINKED";

/**
 * Generated code that throws if Vitest runs without linking the Lua first, because the tests would use stale scripts.
 * That happens when Vitest starts in a folder with no Vitest config. The code is marked pure so that bundlers drop it.
 * `pnpm check:edge` fails if they don't.
 */
const STALE_LUA_GUARD = `
/* @__PURE__ */ (() => {
  const { env } = import.meta as { env?: Record<string, unknown> };
  if (env?.VITEST && !env.${LINKED_ENV_VAR})
    throw new Error("Vitest was started without vitest.config.ts, so the Lua scripts may be out of date. Start it in the root of the repository or of a package.");
})();
`;

/** Names the replica acknowledgment rule, defined in `commands/replica-ack-rules.ts` in `core` or `runs`. */
const ACKNOWLEDGED_DIRECTIVE = /^--@acknowledged (\w+)$/m;
/** Marks a script that uses keys that aren't in KEYS. */
const PLAIN_DIRECTIVE = /^--@plain$/m;

interface LinkedScript {
  readonly path: string;
  readonly lua: string;
  readonly pieces: readonly Piece[];
}

const sha1 = (text: string) => createHash("sha1").update(text).digest("hex");

/** Only writes changed files, to avoid triggering watchers. Returns all generated paths. */
export function writeScripts(): string[] {
  const files = generate();
  for (const [path, text] of files)
    if (!existsSync(new URL(path, SDK)) || readFile(path) !== text) writeFileSync(new URL(path, SDK), text);
  process.env[LINKED_ENV_VAR] = "true";
  return [...files.keys()].map((path) => fileURLToPath(new URL(path, SDK)));
}

/**
 * Returns the generated files by path. Each folder gets two: one for its scripts, and one for the pieces of its Lua
 * modules. Scripts share those pieces, so a bundle includes each only once.
 */
export function generate(read: ReadFile = readFile): Map<string, string> {
  const link = createLinker(read);
  const paths = Object.values(FOLDERS).flatMap(listScripts);
  const linked = paths.map((path) => ({ path, parts: link(path) }));
  const piecesOf = joinParts(linked.map(({ parts }) => parts));
  const scripts = linked.map(({ path, parts }) => ({ path, lua: read(path), pieces: piecesOf(parts) }));

  const files = new Map<string, string>();
  for (const [prefix, folder] of Object.entries(FOLDERS)) {
    const folderScripts = scripts.filter(({ path }) => path.startsWith(folder));
    files.set(`${folder}commands/scripts.generated.ts`, scriptsFile(folder, folderScripts));
    const constants = [...sharedPieces(prefix, scripts)].map(
      ([name, text]) => `export const ${name}: string = ${JSON.stringify(text)};\n`,
    );
    if (constants.length > 0)
      files.set(`${folder}commands/modules.generated.ts`, HEADER + constants.join("\n"));
  }
  return files;
}

/** The Lua source that these scripts use from a folder's modules, by piece name. */
function sharedPieces(prefix: string, scripts: readonly LinkedScript[]): Map<string, string> {
  const pieces = scripts.flatMap((script) => script.pieces).filter((piece) => piece.prefix === prefix);
  return new Map(pieces.map(({ name = "", text }) => [name, text]));
}

function scriptsFile(folder: string, scripts: readonly LinkedScript[]): string {
  const importLine = (names: readonly string[], path: string) => {
    const from = posix.relative(`${folder}commands`, path).replace(/^(?!\.)/, "./");
    return names.length === 0 ? "" : `import { ${names.join(", ")} } from "${from}";\n`;
  };
  const rules = new Set(scripts.flatMap(({ lua }) => ACKNOWLEDGED_DIRECTIVE.exec(lua)?.[1] ?? []));
  return [
    HEADER,
    importLine(["type Script", "script"], "core/store/store.ts"),
    importLine(
      [...rules].sort(),
      `${folder === FOLDERS.locks ? folder : FOLDERS.runs}commands/replica-ack-rules.ts`,
    ),
    ...Object.entries(FOLDERS).map(([prefix, otherFolder]) =>
      importLine([...sharedPieces(prefix, scripts).keys()], `${otherFolder}commands/modules.generated.ts`),
    ),
    STALE_LUA_GUARD,
    ...scripts.map(scriptConstant),
  ].join("");
}

function scriptConstant({ path, lua, pieces }: LinkedScript): string {
  const name = posix.basename(path, ".lua");
  const source = pieces.map(({ text }) => text).join("");
  const values = [name, sha1(source), sha1(KEY_LOCKING + source)].map((text) => JSON.stringify(text));
  // Don't use `+`. Rolldown tries to evaluate each prefix of the chain, which adds seconds and a gigabyte to a build.
  values.push(
    `() => [${pieces.map((piece) => piece.name ?? JSON.stringify(piece.text)).join(", ")}].join("")`,
  );
  const rule = ACKNOWLEDGED_DIRECTIVE.exec(lua)?.[1];
  if (PLAIN_DIRECTIVE.test(lua)) values.push("{ plain: true }");
  else if (rule) values.push(`{ acknowledged: ${rule} }`);
  return `\nexport const ${camelCase(name)}Script: Script = /* @__PURE__ */ script(${values.join(", ")});\n`;
}
