import ts from "typescript-api";
import { checker, program, resolveAlias, sourcePathOf } from "./package-exports.ts";

// Finds option defaults by static analysis.

export type DefaultValue = number | boolean | string;

/** Maps each option's declaration to its constant default values. */
export function readDefaults(): Map<ts.Node, Set<DefaultValue>> {
  const defaults = new Map<ts.Node, Set<DefaultValue>>();
  function visit(node: ts.Node): void {
    const { options = [], fallback } = findFallback(node) ?? {};
    const value = fallback && evaluate(fallback);
    if (value !== undefined)
      for (const option of options) defaults.set(option, new Set(defaults.get(option)).add(value));
    ts.forEachChild(node, visit);
  }
  for (const file of program.getSourceFiles()) if (sourcePathOf(file)) visit(file);
  return defaults;
}

function findFallback(
  node: ts.Node,
): { options: readonly ts.Node[]; fallback: ts.Expression | undefined } | undefined {
  // const { ttlMs = 30_000 } = options
  if (ts.isBindingElement(node) && node.initializer)
    return { options: resolveOption(node), fallback: node.initializer };
  // options.ttlMs ?? 30_000
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.QuestionQuestionToken)
    return {
      options: checker.getSymbolAtLocation(node.left)?.declarations?.flatMap(resolveOption) ?? [],
      fallback: node.right,
    };
  // checkReleaseMode(options.release), with checkReleaseMode(value = "await")
  if (ts.isPropertyAccessExpression(node) && ts.isCallExpression(node.parent)) {
    const call = node.parent;
    const callee = checker.getSymbolAtLocation(call.expression);
    const declaration = callee && resolveAlias(callee).valueDeclaration;
    const parameters = declaration && ts.isFunctionDeclaration(declaration) ? declaration.parameters : [];
    const fallback = parameters[call.arguments.indexOf(node)]?.initializer;
    return fallback && { options: checker.getSymbolAtLocation(node)?.declarations ?? [], fallback };
  }
  // A schema next to the type: keyCacheMsSchema = z.int().default(30_000)
  if (ts.isCallExpression(node) && node.expression.getText().endsWith(".default")) {
    const name = ts.getNameOfDeclaration(node.parent as ts.Declaration)?.getText() ?? "";
    return {
      options: fieldsNamed(name.replace(/Schema$/, ""), node.getSourceFile()),
      fallback: node.arguments[0],
    };
  }
  // A table next to the type: DEFAULTS = { ttlMs: 30_000 }, or OPTIONS = { ttlMs: (value = 30_000) => … }
  const entry = ts.isPropertyAssignment(node) || ts.isMethodDeclaration(node) ? node : undefined;
  const table = entry && ts.findAncestor(entry, ts.isVariableDeclaration)?.name.getText();
  if (!entry || !/^(OPTIONS|DEFAULTS|defaults)$/.test(table ?? "")) return undefined;
  const value = ts.isPropertyAssignment(entry) ? entry.initializer : entry;
  // `OPTIONS` parses types that it imports. The other tables may override an imported type's defaults.
  const file = entry.getSourceFile();
  const scopes = table === "OPTIONS" ? importedOptionTypes(file) : [file];
  return {
    options: scopes.flatMap((scope) => fieldsNamed(entry.name.getText(), scope)),
    fallback: ts.isFunctionLike(value) ? value.parameters[0]?.initializer : value,
  };
}

/** Resolves a destructured variable to its source property. */
function resolveOption(node: ts.Node): readonly ts.Node[] {
  if (!ts.isBindingElement(node) || !ts.isObjectBindingPattern(node.parent)) return [node];
  const name = (node.propertyName ?? node.name).getText();
  return checker.getTypeAtLocation(node.parent).getProperty(name)?.declarations ?? [];
}

/** Returns the declarations of the `…Options` types that a file imports. */
function importedOptionTypes(file: ts.SourceFile): ts.Node[] {
  return checker
    .getSymbolsInScope(file, ts.SymbolFlags.Alias)
    .filter(({ name }) => name.endsWith("Options"))
    .flatMap((symbol) => resolveAlias(symbol).declarations ?? []);
}

function fieldsNamed(name: string, node: ts.Node): ts.Node[] {
  const fields = ts.isPropertySignature(node) && node.name.getText() === name ? [node as ts.Node] : [];
  ts.forEachChild(node, (child) => void fields.push(...fieldsNamed(name, child)));
  return fields;
}

/** Evaluates a literal, a constant, or a product of those. */
function evaluate(node: ts.Expression): DefaultValue | undefined {
  if (ts.isNumericLiteral(node)) return Number(node.text);
  if (ts.isStringLiteral(node)) return node.text;
  if (node.kind === ts.SyntaxKind.TrueKeyword) return true;
  if (node.kind === ts.SyntaxKind.FalseKeyword) return false;
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.AsteriskToken)
    return Number(evaluate(node.left)) * Number(evaluate(node.right)) || undefined;
  if (ts.isPropertyAccessExpression(node)) {
    const table = initializerOf(node.expression);
    const field = table && checker.getTypeAtLocation(table).getProperty(node.name.text)?.valueDeclaration;
    return field && ts.isPropertyAssignment(field) ? evaluate(field.initializer) : undefined;
  }
  const constant = initializerOf(node);
  return constant && evaluate(constant);
}

function initializerOf(name: ts.Expression): ts.Expression | undefined {
  const symbol = checker.getSymbolAtLocation(name);
  const source = symbol && resolveAlias(symbol).valueDeclaration;
  return source && ts.isVariableDeclaration(source) ? source.initializer : undefined;
}
