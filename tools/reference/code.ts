import ts from "typescript-api";
import { checker, original } from "./sources.ts";

// Prints declarations as written, minus bodies, comments, and `readonly`.

/** Longer constant types are omitted, because the comment is more useful than a screenful of types. */
const LONGEST_CONSTANT = 700;
const printer = ts.createPrinter({ removeComments: true });

function oneLine(node: ts.Node): string {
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
function wordsOf(type: ts.Node): string[] | undefined {
  if (!/\btypeof /.test(type.getText())) return undefined;
  const resolved = checker.getTypeAtLocation(type);
  const cases = resolved.isUnion() ? resolved.types : [resolved];
  if (!cases.every((one) => one.isStringLiteral())) return undefined;
  // Sort, because the compiler's order depends on what it processed earlier.
  return cases.map((one) => checker.typeToString(one)).sort();
}

export function typeOf(node: ts.Declaration): string {
  if ("type" in node && node.type)
    return wordsOf(node.type as ts.Node)?.join(" | ") ?? oneLine(node.type as ts.Node);
  return tidy(checker.typeToString(checker.getTypeAtLocation(node), node, ts.TypeFormatFlags.NoTruncation));
}

/** @param name - The text before the parameters, such as `function once`. */
export function signature(name: string, node: ts.SignatureDeclaration, width = 110): string {
  const parameters = node.parameters.map((parameter) => {
    const label = ts.isIdentifier(parameter.name) ? parameter.name.text : nounOf(typeOf(parameter));
    const mark = parameter.questionToken || parameter.initializer ? "?" : "";
    return `${parameter.dotDotDotToken ? "..." : ""}${label}${mark}: ${typeOf(parameter)}`;
  });
  const head = node.typeParameters ? `${name}<${node.typeParameters.map(oneLine).join(", ")}>` : name;
  const result = node.type ? `: ${oneLine(node.type)}` : "";
  const short = `${head}(${parameters.join(", ")})${result}`;
  return short.length <= width
    ? short
    : `${head}(\n${parameters.map((one) => `  ${one},\n`).join("")})${result}`;
}

/** Names a destructured parameter after the last word of its type, such as `options` or `props`. */
function nounOf(type: string): string {
  return /^\w*([A-Z][a-z]+)(?:<|$)/.exec(type)?.[1]?.toLowerCase() ?? "options";
}

export function constant(name: string, node: ts.Declaration): string | undefined {
  const type = typeOf(node);
  return type.length > LONGEST_CONSTANT ? undefined : `const ${name}: ${type}`;
}

/** Preserves an alias's line breaks and inner JSDoc, which describes union members. */
export function alias(node: ts.TypeAliasDeclaration | ts.InterfaceDeclaration): string {
  const words = ts.isTypeAliasDeclaration(node) && wordsOf(node.type);
  if (words) return `type ${node.name.text} =${words.map((word) => `\n  | ${word}`).join("")};`;
  return node
    .getText()
    .replace(/^export /, "")
    .replace(/^ *\/\/.*\n/gm, "")
    .replace(/\breadonly (?=[\w"$]+\??:)/g, "")
    .replace(/\{@link (\S+)\}/g, "`$1`");
}

/** Returns the named types referenced in a declaration's visible part. */
export function typesIn(node: ts.Node): ts.Symbol[] {
  if (ts.isBlock(node) || ts.isHeritageClause(node)) return [];
  const named = ts.isTypeReferenceNode(node) ? checker.getSymbolAtLocation(node.typeName) : undefined;
  const found = named && !(named.flags & ts.SymbolFlags.TypeParameter) ? [original(named)] : [];
  ts.forEachChild(node, (child) => {
    if (!("initializer" in node && child === node.initializer)) found.push(...typesIn(child));
  });
  return found;
}
