import luaparse, { type Node, type Statement as SyntaxStatement } from "luaparse";
import { expandForms } from "./delimited.ts";
import { type Reference, rangeOf, requiredBy, resolveNames } from "./names.ts";

/** A token without surrounding whitespace. Locals already have their short names. */
export interface Word {
  readonly text: string | Reference;
  readonly path: string;
  readonly line: number;
  /** Whether this is the first token of a call statement. */
  readonly beginsCall?: boolean;
}

export interface Statement {
  readonly path: string;
  readonly words: readonly Word[];
  /** The names it defines, if it's in a module. */
  readonly defines: readonly Reference[];
  /** The expression to inline, if it defines a function or a string or number constant. */
  readonly value?: { readonly kind: "function" | "constant"; readonly words: readonly Word[] } | undefined;
}

export interface LuaFile {
  /** Excludes `require` lines and a module's `return`. */
  readonly statements: readonly Statement[];
  readonly required: readonly string[];
}

const OPTIONS = { luaVersion: "5.1", comments: false, ranges: true } as const;

/** Parsed files by path and source. Mutation tests rebuild every script for each mutant but change only one file. */
const parsed = new Map<string, LuaFile>();

/** @param module - The module name, if the file is a module. */
export function parse(path: string, lua: string, module?: string): LuaFile {
  const key = `${path}\n${lua}`;
  try {
    const file = parsed.get(key) ?? parseAnew(path, expandForms(lua), module);
    parsed.set(key, file);
    return file;
  } catch (cause) {
    throw new Error(`packages/sdk/${path}: ${(cause as Error).message}`, { cause });
  }
}

function parseAnew(path: string, lua: string, module: string | undefined): LuaFile {
  const chunk = luaparse.parse(lua, OPTIONS);
  const { replacements, required, calls } = resolveNames(chunk, module);
  const tokens = tokensOf(lua);

  function wordsOf(node: Node): Word[] {
    const words: Word[] = [];
    let [from, to] = rangeOf(node);
    for (const { range, line } of tokens) {
      const [start, end] = range;
      if (start < from || start >= to) continue;
      const replacement = replacements.get(start);
      words.push({
        text: replacement?.by ?? lua.slice(start, end),
        path,
        line,
        beginsCall: calls.has(start),
      });
      from = replacement?.end ?? end;
    }
    return words;
  }

  function definition(node: SyntaxStatement): Statement {
    const words = wordsOf(node);
    const targets = targetsOf(node).map((target) => replacements.get(rangeOf(target)[0]));
    const defines = targets.flatMap((target) => (typeof target?.by === "object" ? [target.by] : []));
    if (defines.length === 0 || defines.some((name) => name.module !== module))
      throw new Error(
        `line ${words[0]?.line}: top-level code may only define the module's own names. Move this into a function.`,
      );
    // Drop a `local` statement that assigns no value. The linker turns its names into table fields, which don't need to
    // be declared.
    if (node.type === "LocalStatement" && node.init.length === 0) return { path, words: [], defines };
    const own = words[0]?.text === "local" ? words.slice(1) : words;
    return { path, words: own, defines, value: findValue(node, defines, own) };
  }

  const own = chunk.body.filter((node) => !(node.type === "LocalStatement" && requiredBy(node.init[0])));
  const statements = module
    ? own.filter(({ type }) => type !== "ReturnStatement").map(definition)
    : own.map((node) => ({ path, words: wordsOf(node), defines: [] }));
  return { statements, required };
}

/** `words` holds the definition's tokens, starting with `function name` or `NAME =`. */
function findValue(
  node: SyntaxStatement,
  defines: readonly Reference[],
  words: readonly Word[],
): Statement["value"] {
  if (node.type === "FunctionDeclaration") return { kind: "function", words: words.toSpliced(1, 1) };
  if (!("init" in node) || defines.length > 1) return undefined;
  // By convention, only uppercase names are never reassigned.
  const isConstant = /^[A-Z_]+$/.test(defines[0]?.name ?? "");
  const isLiteral = node.init[0]?.type === "NumericLiteral" || node.init[0]?.type === "StringLiteral";
  return isConstant && isLiteral ? { kind: "constant", words: words.slice(2) } : undefined;
}

function targetsOf(node: SyntaxStatement): readonly Node[] {
  if (node.type === "LocalStatement" || node.type === "AssignmentStatement") return node.variables;
  return node.type === "FunctionDeclaration" && node.identifier ? [node.identifier] : [];
}

function tokensOf(lua: string): luaparse.Token[] {
  const lexer = luaparse.parse(lua, { ...OPTIONS, wait: true });
  const tokens: luaparse.Token[] = [];
  for (let token = lexer.lex(); token.range[0] < lua.length; token = lexer.lex()) tokens.push(token);
  return tokens;
}
