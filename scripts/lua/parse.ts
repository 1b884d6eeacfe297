import luaparse, { type Node, type Statement as SyntaxStatement } from "luaparse";
import { expandForms } from "./forms.ts";
import { type Reference, rangeOf, requiredBy, resolveNames } from "./names.ts";

/** A token without the space around it. A local has its short name already. */
export interface Word {
  readonly text: string | Reference;
  readonly path: string;
  /** Its line in that file. */
  readonly line: number;
  /** Whether it is the first word of a call that is a statement of its own. */
  readonly beginsCall?: boolean;
}

/** A statement at the top of a file. */
export interface Statement {
  readonly path: string;
  readonly words: readonly Word[];
  /** What it defines, in a module. */
  readonly defines: readonly Reference[];
  /** If that is a function, or a constant text or number: an expression that can stand in the place of its name. */
  readonly value?: { readonly kind: "function" | "constant"; readonly words: readonly Word[] } | undefined;
}

export interface LuaFile {
  /** Without the lines that require a module, and without a module's `return`. */
  readonly statements: readonly Statement[];
  readonly required: readonly string[];
}

const OPTIONS = { luaVersion: "5.1", comments: false, ranges: true } as const;

/** By path and text, since each mutant builds all scripts again, and changes one file. */
const parsed = new Map<string, LuaFile>();

/** @param module - The name of the file, if it is a module. */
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
        `line ${words[0]?.line}: a module may only define its own names at its top. Move this into a function.`,
      );
    // The linker keeps these names in a table, where a name without a value needs no declaration.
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

/** `words`: those of the definition, which begin with `function name` or with `NAME =`. */
function findValue(
  node: SyntaxStatement,
  defines: readonly Reference[],
  words: readonly Word[],
): Statement["value"] {
  if (node.type === "FunctionDeclaration") return { kind: "function", words: words.toSpliced(1, 1) };
  if (!("init" in node) || defines.length > 1) return undefined;
  // Only a name in capitals promises that nothing assigns to it.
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
