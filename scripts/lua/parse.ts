import luaparse, { type Node, type Statement as SyntaxStatement } from "luaparse";
import { expandForms } from "./generate-string-codecs.ts";
import { type Reference, rangeOf, requiredModuleOf, resolveNames } from "./resolve-names.ts";

/** A token without surrounding whitespace. Locals already have their short names. */
export interface LuaToken {
  readonly text: string | Reference;
  readonly path: string;
  readonly line: number;
  /** Whether this is the first token of a call statement. */
  readonly beginsCall?: boolean;
}

export interface Statement {
  readonly path: string;
  readonly tokens: readonly LuaToken[];
  /** The names it defines, if it's in a module. */
  readonly defines: readonly Reference[];
  /** The expression to inline, if it defines a function or a string or number constant. */
  readonly value?:
    | { readonly kind: "function" | "constant"; readonly tokens: readonly LuaToken[] }
    | undefined;
}

export interface LuaFile {
  /** Excludes `require` lines and a module's `return`. */
  readonly statements: readonly Statement[];
  readonly required: readonly string[];
}

const OPTIONS = { luaVersion: "5.1", comments: false, ranges: true } as const;

/** Parsed files by path and source. Mutation tests rebuild every script for each mutant but change only one file. */
const parseCache = new Map<string, LuaFile>();

/** @param module - The module name, if the file is a module. */
export function parse(path: string, lua: string, module?: string): LuaFile {
  const key = `${path}\n${lua}`;
  try {
    const file = parseCache.get(key) ?? parseUncached(path, expandForms(lua), module);
    parseCache.set(key, file);
    return file;
  } catch (cause) {
    throw new Error(`packages/sdk/${path}: ${(cause as Error).message}`, { cause });
  }
}

function parseUncached(path: string, lua: string, module: string | undefined): LuaFile {
  const chunk = luaparse.parse(lua, OPTIONS);
  const { replacements, required, calls } = resolveNames(chunk, module);
  const sourceTokens = tokenize(lua);

  function tokensInNode(node: Node): LuaToken[] {
    const tokens: LuaToken[] = [];
    let [from, to] = rangeOf(node);
    for (const { range, line } of sourceTokens) {
      const [start, end] = range;
      if (start < from || start >= to) continue;
      const replacement = replacements.get(start);
      tokens.push({
        text: replacement?.by ?? lua.slice(start, end),
        path,
        line,
        beginsCall: calls.has(start),
      });
      from = replacement?.end ?? end;
    }
    return tokens;
  }

  function definition(node: SyntaxStatement): Statement {
    const tokens = tokensInNode(node);
    const targets = targetsOf(node).map((target) => replacements.get(rangeOf(target)[0]));
    const defines = targets.flatMap((target) => (typeof target?.by === "object" ? [target.by] : []));
    if (defines.length === 0 || defines.some((name) => name.module !== module))
      throw new Error(
        `line ${tokens[0]?.line}: top-level code may only define the module's own names. Move this into a function.`,
      );
    // Drop a `local` statement that assigns no value. The linker turns its names into table fields, which don't need to
    // be declared.
    if (node.type === "LocalStatement" && node.init.length === 0) return { path, tokens: [], defines };
    const definitionTokens = tokens[0]?.text === "local" ? tokens.slice(1) : tokens;
    return { path, tokens: definitionTokens, defines, value: findValue(node, defines, definitionTokens) };
  }

  const bodyNodes = chunk.body.filter(
    (node) => !(node.type === "LocalStatement" && requiredModuleOf(node.init[0])),
  );
  const statements = module
    ? bodyNodes.filter(({ type }) => type !== "ReturnStatement").map(definition)
    : bodyNodes.map((node) => ({ path, tokens: tokensInNode(node), defines: [] }));
  return { statements, required };
}

/** `tokens` holds the definition's tokens, starting with `function name` or `NAME =`. */
function findValue(
  node: SyntaxStatement,
  defines: readonly Reference[],
  tokens: readonly LuaToken[],
): Statement["value"] {
  if (node.type === "FunctionDeclaration") return { kind: "function", tokens: tokens.toSpliced(1, 1) };
  if (!("init" in node) || defines.length > 1) return undefined;
  // By convention, only uppercase names are never reassigned.
  const isConstant = /^[A-Z_]+$/.test(defines[0]?.name ?? "");
  const isLiteral = node.init[0]?.type === "NumericLiteral" || node.init[0]?.type === "StringLiteral";
  return isConstant && isLiteral ? { kind: "constant", tokens: tokens.slice(2) } : undefined;
}

function targetsOf(node: SyntaxStatement): readonly Node[] {
  if (node.type === "LocalStatement" || node.type === "AssignmentStatement") return node.variables;
  return node.type === "FunctionDeclaration" && node.identifier ? [node.identifier] : [];
}

function tokenize(lua: string): luaparse.Token[] {
  const lexer = luaparse.parse(lua, { ...OPTIONS, wait: true });
  const tokens: luaparse.Token[] = [];
  for (let token = lexer.lex(); token.range[0] < lua.length; token = lexer.lex()) tokens.push(token);
  return tokens;
}
