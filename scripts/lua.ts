import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { KEY_LOCKING } from "../packages/sdk/core/store/store.ts";

// `npm run generate`, after each change of Lua: makes the modules with the scripts of locks and jobs. A test fails if one
// is stale. Includes are resolved, comments and spaces removed, names shortened, and the digests that EVALSHA needs
// computed.

const sha1 = (text: string) => createHash("sha1").update(text).digest("hex");

/** Stands where parts of several scripts belong. */
const INCLUDE = /^--@include (.+)\n/m;

/** Text of a script, or a shared part with its name. */
interface Piece {
  readonly name: string | undefined;
  readonly text: string;
}

/** Removes comments, which have lines of their own, and indentation. */
function strip(lua: string): string {
  return lua.replace(/^\s*--.*\n/gm, "").replace(/^\s+/gm, "");
}

/** Names that belong to Lua and to Redis. */
const GIVEN = new Set(
  (
    "and break do else elseif end false for function if in local nil not or repeat return then true until while _ " +
    "error ipairs next pairs select tonumber tostring type unpack math ceil floor huge max min string byte char find " +
    "format gmatch gsub len lower match rep sub upper table concat insert remove sort KEYS ARGV cjson encode redis call pcall err sha1hex"
  ).split(" "),
);
/** Texts, numbers and names. */
const WORDS = /'(?:\\.|[^'\\])*'|\d\w*|[A-Za-z_]\w*/g;
/** Texts, and operators with the spaces around them. */
const OPERATORS = /('(?:\\.|[^'\\])*')| *([=<>~+*/%,(){}]+) */g;
const isName = (word: string) => /^[A-Za-z_]/.test(word);

/**
 * Shortens the names of variables and fields, alike in all scripts of a folder. A name that is also a text stays, since it
 * may be a field that a variable names.
 */
function shortener(scripts: readonly string[]): (lua: string) => string {
  const words = scripts.flatMap((lua) => lua.match(WORDS) ?? []);
  const texts = new Set(words.filter((word) => word.startsWith("'")));
  const uses = new Map<string, number>();
  for (const word of words) if (isName(word)) uses.set(word, (uses.get(word) ?? 0) + 1);
  const stays = (name: string) => GIVEN.has(name) || texts.has(`'${name}'`);
  const free = shortNames().filter((name) => !stays(name));
  const short = new Map<string, string>();
  const byUse = [...uses].sort(([a, usesOfA], [b, usesOfB]) => usesOfB - usesOfA || (a < b ? -1 : 1));
  for (const [name] of byUse) if (!stays(name)) short.set(name, free[short.size] ?? name);
  return (lua) =>
    lua
      .replace(WORDS, (word) => short.get(word) ?? word)
      .replace(OPERATORS, (_, text: string | undefined, operator: string) => text ?? operator);
}

function shortNames(): string[] {
  const letters = [..."abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"];
  return [...letters, ...letters.flatMap((first) => letters.map((second) => first + second))];
}

/** Names the rule, of the package's `acknowledged.ts`, by which replicas must have what was written. */
const ACKNOWLEDGED = /^--@acknowledged (\w+)$/m;

const camel = (name: string) => name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

/** The source of a script by its name. */
type ReadScript = (name: string) => string;

/** Where a package keeps its scripts. */
interface ScriptFolder {
  readonly folder: URL;
  /** Parts of several scripts, not scripts themselves. The bundle has each of them once. */
  readonly shared: readonly string[];
  /** Scripts that are there a second time, without one of the parts, for bundles that do without it. */
  readonly variants?: readonly {
    readonly of: readonly string[];
    readonly without: string;
    readonly prefix: string;
  }[];
  /** From where the module imports the type `Script`. */
  readonly typeFrom: string;
}

const LOCKS: ScriptFolder = {
  folder: new URL("../packages/sdk/core/commands/scripts/", import.meta.url),
  shared: ["mutex", "record", "holders", "shared", "queue", "member"],
  variants: [{ prefix: "mutex", of: ["acquire", "extend", "release", "take-back"], without: "shared" }],
  typeFrom: "../store/store.ts",
};
const JOBS: ScriptFolder = {
  folder: new URL("../packages/sdk/cron/scripts/", import.meta.url),
  shared: ["values", "ttl", "hash", "task", "job", "runs", "listing"],
  typeFrom: "../core/store/store.ts",
};

const reader =
  ({ folder }: ScriptFolder): ReadScript =>
  (name) =>
    readFileSync(new URL(`${name}.lua`, folder), "utf8");
export const readLockScript = reader(LOCKS);
export const readJobScript = reader(JOBS);

/** @param read - Reads a script. Tests pass their own, to see what a change of a script does. */
export const generateLocks = (read: ReadScript = readLockScript): string => scriptsModule(LOCKS, read);
export const generateJobs = (read: ReadScript = readJobScript): string => scriptsModule(JOBS, read);

function scriptsModule({ folder, shared, variants = [], typeFrom }: ScriptFolder, read: ReadScript): string {
  const names = readdirSync(folder)
    .map((file) => file.replace(/\.lua$/, ""))
    .filter((name) => !shared.includes(name))
    .sort();
  const shorten = shortener([...names, ...shared].map((name) => strip(read(name))));
  const rules = new Set(names.flatMap((name) => ruleOf(read(name)) ?? []));
  const imports = [
    ...(rules.size > 0 ? [`import { ${[...rules].sort().join(", ")} } from "./acknowledged.ts";`] : []),
    `import { type Script, script } from "${typeFrom}";`,
  ];
  const scripts = [
    ...names.map((name) => ({ exported: name, name, pieces: piecesOf(name, read, shorten) })),
    ...variants.flatMap(({ of, without, prefix }) =>
      of.map((name) => ({
        exported: `${prefix}-${name}`,
        name,
        pieces: piecesOf(name, read, shorten).filter((piece) => piece.name !== without),
      })),
    ),
  ];
  const parts = shared.map(
    (name) => `const ${name} = ${JSON.stringify(shorten(strip(read(name))))};
`,
  );
  return `// Made from scripts/*.lua by \`npm run generate\`. Do not edit.
${imports.join("\n")}

${parts.join("\n")}
${scripts.map(({ exported, name, pieces }) => script(exported, read(name), name, pieces)).join("\n")}`;
}

function ruleOf(lua: string): string | undefined {
  return ACKNOWLEDGED.exec(lua)?.[1];
}

function piecesOf(name: string, read: ReadScript, shorten: (lua: string) => string): Piece[] {
  const pieces = read(name)
    .split(INCLUDE)
    .flatMap((piece, i): Piece[] =>
      i % 2 === 0
        ? [{ name: undefined, text: shorten(strip(piece)) }]
        : piece.split(", ").map((part) => ({ name: part, text: shorten(strip(read(part))) })),
    );
  return pieces.filter(({ text }) => text !== "");
}

function script(exported: string, lua: string, name: string, pieces: readonly Piece[]): string {
  const source = pieces.map(({ text }) => text).join("");
  const parts = pieces.map(({ name, text }) => name ?? JSON.stringify(text)).join(" + ");
  const rule = ruleOf(lua);
  const values = [
    ...[name, sha1(source), sha1(KEY_LOCKING + source)].map((text) => JSON.stringify(text)),
    `() => ${parts}`,
    ...(lua.includes("--@plain\n") ? ["{ plain: true }"] : rule ? [`{ acknowledged: ${rule} }`] : []),
  ];
  return `export const ${camel(exported)}Script: Script = /* @__PURE__ */ script(${values.join(", ")});
`;
}

if (process.argv[1] === import.meta.filename) {
  const write = (path: string, text: string) =>
    writeFileSync(new URL(`../packages/${path}/scripts.generated.ts`, import.meta.url), text);
  write("sdk/core/commands", generateLocks());
  write("sdk/cron", generateJobs());
}
