import { type LuaToken, parse, type Statement } from "./parse.ts";
import { type Reference, shortName } from "./resolve-names.ts";
import { FOLDERS, listModules, listScripts, pathOfModule, type ReadFile } from "./source-files.ts";

// Redis has no `require`, and it redefines a script's functions on every run. The linker therefore includes only the
// definitions that a script uses. Each one goes just before the first statement that needs it, so a script that returns
// early skips the later definitions. A function that's referenced only once is inlined, and costs nothing unless that
// code runs. String and number constants are always inlined.
//
// A module's other top-level names become fields of one table, because Lua allows only 200 locals. A field has the same
// name in every script, so the scripts in a bundle can share one copy of each definition.

const SHARED_TABLE = "_";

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
const PREAMBLE: Part = { text: `local ${SHARED_TABLE}={${"a=nil,".repeat(9)}}\n`, origins: [] };

const keyOf = ({ module, name = "", isMember }: Reference) => `${module}${isMember ? "." : ":"}${name}`;

export function createLinker(read: ReadFile): (script: string) => Part[] {
  const definitions = readModules(read);
  const statementsOf = (script: string) => parse(script, read(script)).statements;
  const inlinedValues = findInlinedValues(
    definitions,
    Object.values(FOLDERS).flatMap(listScripts).flatMap(statementsOf),
  );
  const fields = new Map<string, { readonly text: string; readonly definition: Statement }>();
  for (const definition of definitions)
    for (const name of definition.defines) {
      if (fields.has(keyOf(name)))
        throw new Error(`packages/sdk/${definition.path} defines ${name.name} twice.`);
      fields.set(keyOf(name), { text: `${SHARED_TABLE}.${shortName(fields.size)}`, definition });
    }

  function resolve(reference: Reference, { path, line }: Origin) {
    const field = fields.get(keyOf(reference));
    if (field && reference.name !== undefined) return field;
    // Fall back to the module's own table. It holds only the fields written in its constructor, such as the numbers in
    // script-work-limits.lua.
    const table = fields.get(keyOf({ module: reference.module, name: undefined, isMember: false }));
    if (table && !isEmptyTable(table.definition))
      return reference.name ? { ...table, text: `${table.text}.${reference.name}` } : table;
    const problem = reference.name ? `has no "${reference.name}"` : "can only be used as `Module.name`";
    throw new Error(`packages/sdk/${path}:${line}: the module ${reference.module} ${problem}.`);
  }

  function expand(token: LuaToken): LuaToken[] {
    const value = typeof token.text === "string" ? undefined : inlinedValues.get(keyOf(token.text));
    if (!value) return [token];
    // If the inlined value starts a call statement, assign the result to a dummy local. Otherwise Lua would parse the
    // leading "(" as part of the previous statement.
    const opening = token.beginsCall ? `local ${SHARED_TABLE}${SHARED_TABLE}=(` : "(";
    if (value.kind === "constant") return [{ ...token, text: `${opening}${value.tokens[0]?.text})` }];
    return [{ ...token, text: opening }, ...value.tokens.flatMap(expand), { ...token, text: ")" }];
  }

  const compiled = new Map<Statement, { readonly part: Part; readonly dependencies: readonly Statement[] }>();
  function compile(statement: Statement) {
    const cached = compiled.get(statement);
    if (cached) return cached;
    const dependencies: Statement[] = [];
    const lines: (Origin & { text: string })[] = [];
    for (const token of statement.tokens.flatMap(expand)) {
      const { text, path, line } = token;
      const field = typeof text === "string" ? { text } : resolve(text, token);
      if ("definition" in field) dependencies.push(field.definition);
      const last = lines.at(-1);
      if (last?.path === path && last.line === line) last.text = append(last.text, field.text);
      else lines.push({ path, line, text: field.text });
    }
    const text = lines.map((line) => `${line.text}\n`).join("");
    const result = { part: { text, origins: lines, defines: statement.defines[0] }, dependencies };
    compiled.set(statement, result);
    return result;
  }

  return (script) => {
    const parts: Part[] = [];
    const defined = new Set<Statement>();
    for (const statement of statementsOf(script)) {
      const { part, dependencies } = compile(statement);
      const missing = new Set(dependencies.filter((dependency) => !defined.has(dependency)));
      // Iterating a Set also visits items added during the loop.
      for (const definition of missing) {
        defined.add(definition);
        for (const dependency of compile(definition).dependencies)
          if (!defined.has(dependency)) missing.add(dependency);
      }
      parts.push(
        ...definitions
          .filter((candidate) => missing.has(candidate))
          .map((candidate) => compile(candidate).part),
        part,
      );
    }
    return defined.size === 0 ? parts : [PREAMBLE, ...parts.filter(({ text }) => text !== "")];
  };
}

function findInlinedValues(definitions: readonly Statement[], scriptStatements: readonly Statement[]) {
  const referenceCounts = new Map<string, number>();
  for (const { text } of [...definitions, ...scriptStatements].flatMap(({ tokens }) => tokens))
    if (typeof text !== "string")
      referenceCounts.set(keyOf(text), (referenceCounts.get(keyOf(text)) ?? 0) + 1);
  const values = new Map<string, NonNullable<Statement["value"]>>();
  for (const { defines, value } of definitions) {
    if (!value || !defines[0]) continue;
    const key = keyOf(defines[0]);
    // Inline every constant, and any function that's used only once. Such a function has two mentions: its definition
    // and that use.
    if (value.kind === "constant" || referenceCounts.get(key) === 2) values.set(key, value);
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
    for (const requiredModule of required) add(requiredModule, [...requiredVia, module]);
    modules.set(module, statements);
  }
  for (const module of listModules()) add(module, []);
  return [...modules.values()].flat();
}

function isEmptyTable({ tokens }: { readonly tokens: readonly LuaToken[] }): boolean {
  return tokens[2]?.text === "{" && tokens[3]?.text === "}";
}

/** Adds a space if Lua would otherwise read two tokens as one, or as a comment, long string, or malformed number. */
function append(line: string, token: string): string {
  const boundary = `${line.slice(-1)}${token[0]}`;
  return /\w\w|\d\.|\.[\d.]|--|\[\[/.test(boundary) ? `${line} ${token}` : line + token;
}
