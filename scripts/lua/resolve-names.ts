import type { Chunk, Expression, FunctionDeclaration, Identifier, Node, Statement } from "luaparse";

// Resolves the names in a Lua file using Lua's scoping rules.

/** A module's top-level name: `local name`, or `Module.name` in the table it returns. */
export interface Reference {
  readonly module: string;
  /** `undefined` for the module's table itself. */
  readonly name: string | undefined;
  readonly isMember: boolean;
}

/** Replaces the source up to offset `end` with a short name or a linker reference. */
export interface Replacement {
  readonly end: number;
  readonly by: string | Reference;
}

type Scope = Map<string, string | Reference>;

const LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

/** A letter and an optional number, which can't collide with a keyword or Redis global. */
export function shortName(index: number): string {
  return `${LETTERS[index % LETTERS.length]}${Math.floor(index / LETTERS.length) || ""}`;
}

/** A node's start and end offsets, which the parser's types omit. */
export function rangeOf(node: Node): [number, number] {
  return (node as Node & { range: [number, number] }).range;
}

export function requiredModuleOf(node: Node | undefined): string | undefined {
  if (node?.type !== "CallExpression" || node.base.type !== "Identifier") return undefined;
  const [argument] = node.arguments;
  if (node.base.name !== "require" || argument?.type !== "StringLiteral") return undefined;
  return argument.raw.slice(1, -1);
}

/** @param module - The module name, if the file is a module. */
export function resolveNames(chunk: Chunk, module: string | undefined) {
  const replacements = new Map<number, Replacement>();
  const required = new Set<string>();
  const calls = new Set<number>();
  const topScope: Scope = new Map();
  let scope = topScope;
  /** The number of locals in scope, used to give each a distinct name. */
  let localCount = 0;

  const last = chunk.body.at(-1);
  const returned = last?.type === "ReturnStatement" ? last.arguments[0] : undefined;
  const tableName = returned?.type === "Identifier" ? returned.name : undefined;

  function replace(node: Node, by: string | Reference | undefined): void {
    const [start, end] = rangeOf(node);
    if (by) replacements.set(start, { end, by });
  }

  function declare(variable: Identifier): void {
    const name = variable.name === tableName ? undefined : variable.name;
    const binding =
      module && scope === topScope ? { module, name, isMember: false } : shortName(localCount++);
    scope.set(variable.name, binding);
    replace(variable, binding);
  }

  function visitBlock(variables: readonly Node[], body: readonly Node[]): void {
    const outer = { scope, localCount };
    scope = new Map(scope);
    for (const variable of variables) if (variable.type === "Identifier") declare(variable);
    body.forEach(visit);
    ({ scope, localCount } = outer);
  }

  function tableOf(node: Expression | undefined): Reference | undefined {
    const requiredModule = requiredModuleOf(node);
    if (requiredModule) {
      required.add(requiredModule);
      return { module: requiredModule, name: undefined, isMember: false };
    }
    const binding = node?.type === "Identifier" ? scope.get(node.name) : undefined;
    return typeof binding === "object" && binding.name === undefined ? binding : undefined;
  }

  function visitLocal({ variables, init }: Extract<Statement, { type: "LocalStatement" }>): void {
    const table = scope === topScope && requiredModuleOf(init[0]) ? tableOf(init[0]) : undefined;
    if (table && variables[0]) scope.set(variables[0].name, table);
    else {
      init.forEach(visit);
      variables.forEach(declare);
    }
  }

  function visitFunction({ identifier, isLocal, parameters, body }: FunctionDeclaration): void {
    if (identifier?.type === "Identifier" && isLocal) declare(identifier);
    else if (identifier) visit(identifier);
    visitBlock(parameters, body);
  }

  function visitChildren(node: Node): void {
    for (const child of Object.values(node).flat()) if (child?.type) visit(child);
  }

  function visit(node: Node): void {
    switch (node.type) {
      case "Identifier":
        replace(node, scope.get(node.name));
        break;
      case "MemberExpression": {
        const table = node.indexer === "." ? tableOf(node.base) : undefined;
        if (table) replace(node, { module: table.module, name: node.identifier.name, isMember: true });
        else visit(node.base);
        break;
      }
      case "CallStatement":
        calls.add(rangeOf(node)[0]);
        visit(node.expression);
        break;
      case "TableKeyString":
        visit(node.value);
        break;
      case "LocalStatement":
        visitLocal(node);
        break;
      case "FunctionDeclaration":
        visitFunction(node);
        break;
      case "ForNumericStatement":
        for (const limit of [node.start, node.end, node.step]) if (limit) visit(limit);
        visitBlock([node.variable], node.body);
        break;
      case "ForGenericStatement":
        node.iterators.forEach(visit);
        visitBlock(node.variables, node.body);
        break;
      case "IfClause":
      case "ElseifClause":
      case "WhileStatement":
        visit(node.condition);
        visitBlock([], node.body);
        break;
      case "ElseClause":
      case "DoStatement":
        visitBlock([], node.body);
        break;
      case "RepeatStatement":
        // The body's locals are in scope in the condition.
        visitBlock([], [...node.body, node.condition]);
        break;
      default:
        if (requiredModuleOf(node)) replace(node, tableOf(node as Expression));
        else visitChildren(node);
    }
  }

  chunk.body.forEach(visit);
  return { replacements, required: [...required], calls };
}
