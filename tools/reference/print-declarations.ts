import ts from "typescript-api";
import { checker, resolveAlias } from "./package-exports.ts";

// Prints declarations as written, minus bodies, comments, and `readonly`.

/** Longer constant types are omitted, because the comment is more useful than a screenful of types. */
const MAX_CONSTANT_LENGTH = 700;
const printer = ts.createPrinter({ removeComments: true });

function printOneLine(node: ts.Node): string {
  return tidy(printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()));
}

function tidy(code: string): string {
  return code
    .replace(/\s+/g, " ")
    .replace(/\breadonly (?=[\w"$]+\??:)/g, "")
    .replaceAll("; }", " }")
    .replace(/(?<=\[) | (?=\])/g, "");
}

/** Expands a type like `keyof typeof TABLE` to its values, because readers can't see the table. */
function literalValuesOf(type: ts.Node): string[] | undefined {
  if (!/\btypeof /.test(type.getText())) return undefined;
  const resolved = checker.getTypeAtLocation(type);
  const variants = resolved.isUnion() ? resolved.types : [resolved];
  if (!variants.every((variant) => variant.isStringLiteral())) return undefined;
  // Sort, because the compiler's order depends on what it processed earlier.
  return variants.map((variant) => checker.typeToString(variant)).sort();
}

export function typeOf(node: ts.Declaration): string {
  if ("type" in node && node.type)
    return literalValuesOf(node.type as ts.Node)?.join(" | ") ?? printOneLine(node.type as ts.Node);
  return tidy(checker.typeToString(checker.getTypeAtLocation(node), node, ts.TypeFormatFlags.NoTruncation));
}

/** @param name - The text before the parameters, such as `function once`. */
export function printSignature(name: string, node: ts.SignatureDeclaration, width = 110): string {
  const parameters = node.parameters.map((parameter) => {
    const label = ts.isIdentifier(parameter.name) ? parameter.name.text : parameterNameFor(typeOf(parameter));
    const optionalMarker = parameter.questionToken || parameter.initializer ? "?" : "";
    return `${parameter.dotDotDotToken ? "..." : ""}${label}${optionalMarker}: ${typeOf(parameter)}`;
  });
  const head = node.typeParameters ? `${name}<${node.typeParameters.map(printOneLine).join(", ")}>` : name;
  const returnType = node.type ? `: ${printOneLine(node.type)}` : "";
  const singleLine = `${head}(${parameters.join(", ")})${returnType}`;
  return singleLine.length <= width
    ? singleLine
    : `${head}(\n${parameters.map((parameterText) => `  ${parameterText},\n`).join("")})${returnType}`;
}

/** Names a destructured parameter after the last word of its type, such as `options` or `props`. */
function parameterNameFor(type: string): string {
  return /^\w*([A-Z][a-z]+)(?:<|$)/.exec(type)?.[1]?.toLowerCase() ?? "options";
}

export function printConstant(name: string, node: ts.Declaration): string | undefined {
  const type = typeOf(node);
  return type.length > MAX_CONSTANT_LENGTH ? undefined : `const ${name}: ${type}`;
}

/** Preserves an alias's line breaks and inner JSDoc, which describes union members. */
export function printAlias(node: ts.TypeAliasDeclaration | ts.InterfaceDeclaration): string {
  const literals = ts.isTypeAliasDeclaration(node) && literalValuesOf(node.type);
  if (literals) return `type ${node.name.text} =${literals.map((literal) => `\n  | ${literal}`).join("")};`;
  return node
    .getText()
    .replace(/^export /, "")
    .replace(/^ *\/\/.*\n/gm, "")
    .replace(/\breadonly (?=[\w"$]+\??:)/g, "")
    .replace(/\{@link (\S+)\}/g, "`$1`");
}

/** Returns the named types referenced in a declaration's visible part. */
export function referencedTypes(node: ts.Node): ts.Symbol[] {
  if (ts.isBlock(node) || ts.isHeritageClause(node)) return [];
  const symbol = ts.isTypeReferenceNode(node) ? checker.getSymbolAtLocation(node.typeName) : undefined;
  const symbols = symbol && !(symbol.flags & ts.SymbolFlags.TypeParameter) ? [resolveAlias(symbol)] : [];
  ts.forEachChild(node, (child) => {
    if (!("initializer" in node && child === node.initializer)) symbols.push(...referencedTypes(child));
  });
  return symbols;
}
