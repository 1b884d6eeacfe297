import { type Reference, shortName } from "./names.ts";
import { parse, type Statement, type Word } from "./parse.ts";
import { FOLDERS, listModules, listScripts, pathOfModule, type ReadFile } from "./sources.ts";

// Redis has no `require`, and it redefines a script's functions on every run. The linker therefore includes only the
// definitions that a script uses. Each one goes just before the first statement that needs it, so a script that returns
// early skips the later definitions. A function that's referenced only once is inlined, and costs nothing unless that
// code runs. String and number constants are always inlined.
//
// A module's other top-level names become fields of one table, because Lua allows only 200 locals. A field has the same
// name in every script, so the scripts in a bundle can share one copy of each definition.

const TABLE = "_";

export interface Origin {
  readonly path: string;
  readonly line: number;
}

/** A fragment of a script's source, ending in a newline. */
export interface Part {
  readonly text: string;
  /** The source location of each line in `text`. */
  readonly origins: readonly Origin[];
  /** The name it defines, if it comes from a module. */
  readonly defines?: Reference | undefined;
}

/** Optimization: Lua doubles a table as it fills, which is slow. Nine nil fields preallocate 16 slots. */
const OPENING: Part = { text: `local ${TABLE}={${"a=nil,".repeat(9)}}\n`, origins: [] };

const keyOf = ({ module, name = "", isMember }: Reference) => `${module}${isMember ? "." : ":"}${name}`;

export function createLinker(read: ReadFile): (script: string) => Part[] {
  const definitions = readModules(read);
  const statementsOf = (script: string) => parse(script, read(script)).statements;
  const inPlace = valuesInPlace(
    definitions,
    Object.values(FOLDERS).flatMap(listScripts).flatMap(statementsOf),
  );
  const fields = new Map<string, { readonly text: string; readonly definition: Statement }>();
  for (const definition of definitions)
    for (const name of definition.defines) {
      if (fields.has(keyOf(name)))
        throw new Error(`packages/sdk/${definition.path} defines ${name.name} twice.`);
      fields.set(keyOf(name), { text: `${TABLE}.${shortName(fields.size)}`, definition });
    }

  function resolve(reference: Reference, { path, line }: Origin) {
    const field = fields.get(keyOf(reference));
    if (field && reference.name !== undefined) return field;
    // Fall back to the module's own table. It holds only the fields written in its constructor, such as the numbers in
    // limits.lua.
    const table = fields.get(keyOf({ module: reference.module, name: undefined, isMember: false }));
    if (table && !isEmptyTable(table.definition))
      return reference.name ? { ...table, text: `${table.text}.${reference.name}` } : table;
    const problem = reference.name ? `has no "${reference.name}"` : "can only be used as `Module.name`";
    throw new Error(`packages/sdk/${path}:${line}: the module ${reference.module} ${problem}.`);
  }

  function expand(word: Word): Word[] {
    const value = typeof word.text === "string" ? undefined : inPlace.get(keyOf(word.text));
    if (!value) return [word];
    // If the inlined value starts a call statement, assign the result to a dummy local. Otherwise Lua would parse the
    // leading "(" as part of the previous statement.
    const opening = word.beginsCall ? `local ${TABLE}${TABLE}=(` : "(";
    if (value.kind === "constant") return [{ ...word, text: `${opening}${value.words[0]?.text})` }];
    return [{ ...word, text: opening }, ...value.words.flatMap(expand), { ...word, text: ")" }];
  }

  const compiled = new Map<Statement, { readonly part: Part; readonly needs: readonly Statement[] }>();
  function compile(statement: Statement) {
    const known = compiled.get(statement);
    if (known) return known;
    const needs: Statement[] = [];
    const lines: (Origin & { text: string })[] = [];
    for (const word of statement.words.flatMap(expand)) {
      const { text, path, line } = word;
      const field = typeof text === "string" ? { text } : resolve(text, word);
      if ("definition" in field) needs.push(field.definition);
      const last = lines.at(-1);
      if (last?.path === path && last.line === line) last.text = append(last.text, field.text);
      else lines.push({ path, line, text: field.text });
    }
    const text = lines.map((line) => `${line.text}\n`).join("");
    const made = { part: { text, origins: lines, defines: statement.defines[0] }, needs };
    compiled.set(statement, made);
    return made;
  }

  return (script) => {
    const parts: Part[] = [];
    const defined = new Set<Statement>();
    for (const statement of statementsOf(script)) {
      const { part, needs } = compile(statement);
      const missing = new Set(needs.filter((need) => !defined.has(need)));
      // Iterating a Set also visits items added during the loop.
      for (const definition of missing) {
        defined.add(definition);
        for (const need of compile(definition).needs) if (!defined.has(need)) missing.add(need);
      }
      parts.push(...definitions.filter((one) => missing.has(one)).map((one) => compile(one).part), part);
    }
    return defined.size === 0 ? parts : [OPENING, ...parts.filter(({ text }) => text !== "")];
  };
}

function valuesInPlace(definitions: readonly Statement[], ofScripts: readonly Statement[]) {
  const mentions = new Map<string, number>();
  for (const { text } of [...definitions, ...ofScripts].flatMap(({ words }) => words))
    if (typeof text !== "string") mentions.set(keyOf(text), (mentions.get(keyOf(text)) ?? 0) + 1);
  const values = new Map<string, NonNullable<Statement["value"]>>();
  for (const { defines, value } of definitions) {
    if (!value || !defines[0]) continue;
    const key = keyOf(defines[0]);
    // Inline every constant, and any function that's used only once. Such a function has two mentions: its definition
    // and that use.
    if (value.kind === "constant" || mentions.get(key) === 2) values.set(key, value);
  }
  return values;
}

/** Returns all modules' definitions in dependency order. */
function readModules(read: ReadFile): Statement[] {
  const modules = new Map<string, readonly Statement[]>();
  function add(module: string, requiredVia: readonly string[]): void {
    if (modules.has(module)) return;
    if (requiredVia.includes(module))
      throw new Error(`Circular require between Lua modules: ${[...requiredVia, module].join(" -> ")}`);
    const path = pathOfModule(module);
    const { required, statements } = parse(path, read(path), module);
    for (const other of required) add(other, [...requiredVia, module]);
    modules.set(module, statements);
  }
  for (const module of listModules()) add(module, []);
  return [...modules.values()].flat();
}

function isEmptyTable({ words }: { readonly words: readonly Word[] }): boolean {
  return words[2]?.text === "{" && words[3]?.text === "}";
}

/** Adds a space if Lua would otherwise read two tokens as one, or as a comment, long string, or malformed number. */
function append(line: string, word: string): string {
  const joint = `${line.slice(-1)}${word[0]}`;
  return /\w\w|\d\.|\.[\d.]|--|\[\[/.test(joint) ? `${line} ${word}` : line + word;
}
