import { type Reference, shortName } from "./names.ts";
import { parse, type Statement, type Word } from "./parse.ts";
import { listModules, pathOfModule, type ReadFile } from "./sources.ts";

// Redis has no `require`, and defines a script's functions anew in each run. So a script gets only the definitions that it
// uses, each right before the first of its statements that needs it: a script that returns early has not paid for the rest.
//
// The names at the top of all modules become fields of one table, since Lua allows only 200 locals. A field has the same
// name in every script, so that a bundle contains each definition once.

const TABLE = "_";

/** A part of a script's source. It ends with a line break. */
export interface Part {
  readonly text: string;
  /** The file that it was made from, and the line in it for each line of the text. */
  readonly origin?: { readonly path: string; readonly lines: readonly number[] };
  /** What it defines, if it is from a module. */
  readonly defines?: Reference | undefined;
}

const OPENING: Part = { text: `local ${TABLE}={}\n` };

const keyOf = ({ module, name = "", isMember }: Reference) => `${module}${isMember ? "." : ":"}${name}`;

/** Reads all modules. The result returns the parts of the script with a path. */
export function createLinker(read: ReadFile): (script: string) => Part[] {
  const definitions = readModules(read);
  const fields = new Map<string, { readonly text: string; readonly definition: Statement }>();
  for (const definition of definitions)
    for (const name of definition.defines) {
      if (fields.has(keyOf(name)))
        throw new Error(`packages/sdk/${definition.path} defines ${name.name} twice.`);
      fields.set(keyOf(name), { text: `${TABLE}.${shortName(fields.size)}`, definition });
    }

  /** The text of a reference, and the definition that it needs. */
  function resolve(reference: Reference, path: string, line: number) {
    const field = fields.get(keyOf(reference));
    if (field && reference.name !== undefined) return field;
    // A module's table has only what its constructor gave it, such as the numbers of limits.lua.
    const table = fields.get(keyOf({ module: reference.module, name: undefined, isMember: false }));
    if (table && !isEmptyTable(table.definition))
      return reference.name ? { ...table, text: `${table.text}.${reference.name}` } : table;
    const problem = reference.name ? `has no "${reference.name}"` : "can only be used as `Module.name`";
    throw new Error(`packages/sdk/${path}:${line}: the module ${reference.module} ${problem}.`);
  }

  const compiled = new Map<Statement, { readonly part: Part; readonly needs: readonly Statement[] }>();
  function compile(statement: Statement) {
    const known = compiled.get(statement);
    if (known) return known;
    const { path, words, defines } = statement;
    const needs: Statement[] = [];
    const lines = new Map<number, string>();
    for (const { text, line } of words) {
      const field = typeof text === "string" ? { text } : resolve(text, path, line);
      if ("definition" in field) needs.push(field.definition);
      lines.set(line, append(lines.get(line) ?? "", field.text));
    }
    const text = [...lines.values()].map((line) => `${line}\n`).join("");
    const made = { part: { text, origin: { path, lines: [...lines.keys()] }, defines: defines[0] }, needs };
    compiled.set(statement, made);
    return made;
  }

  return (script) => {
    const parts: Part[] = [];
    const defined = new Set<Statement>();
    for (const statement of parse(script, read(script)).statements) {
      const { part, needs } = compile(statement);
      const missing = new Set(needs.filter((need) => !defined.has(need)));
      // A loop over a set also visits what it adds.
      for (const definition of missing) {
        defined.add(definition);
        for (const need of compile(definition).needs) if (!defined.has(need)) missing.add(need);
      }
      parts.push(...definitions.filter((one) => missing.has(one)).map((one) => compile(one).part), part);
    }
    return defined.size === 0 ? parts : [OPENING, ...parts.filter(({ text }) => text !== "")];
  };
}

/** The definitions of all modules. Those of a module follow those of the modules that it requires. */
function readModules(read: ReadFile): Statement[] {
  const modules = new Map<string, readonly Statement[]>();
  function add(module: string, requiredVia: readonly string[]): void {
    if (modules.has(module)) return;
    if (requiredVia.includes(module))
      throw new Error(`Lua modules require each other: ${[...requiredVia, module].join(" -> ")}`);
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

/** Two words need a space if Lua would read them as one, or as a comment, a long string or a malformed number. */
function append(line: string, word: string): string {
  const joint = `${line.slice(-1)}${word[0]}`;
  return /\w\w|\d\.|\.[\d.]|--|\[\[/.test(joint) ? `${line} ${word}` : line + word;
}
