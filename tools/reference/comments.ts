import ts from "typescript-api";
import { checker, sourceOf } from "./sources.ts";

/** Returns the declarations' JSDoc as Markdown paragraphs, with `{@link}` tags unresolved. */
export function paragraphsOf(nodes: readonly ts.Node[]): string[] {
  const comments = nodes
    .map(commented)
    .flatMap((node) => ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc).slice(-1));
  return [...new Set(comments)].flatMap(({ comment, tags = [] }) => [
    ...split(ts.getTextOfJSDocComment(comment) ?? ""),
    ...tags.flatMap(ofTag),
  ]);
}

/** Function types use their alias's comment. Undocumented class fields inherit their interface's. */
function commented(node: ts.Node): ts.Node {
  if (ts.isFunctionTypeNode(node)) return node.parent;
  if (!ts.isPropertyDeclaration(node) || ts.getJSDocCommentsAndTags(node).length > 0) return node;
  const bases = node.parent.heritageClauses?.flatMap(({ types }) => [...types]) ?? [];
  const fields = bases.flatMap(
    (base) => checker.getTypeAtLocation(base).getProperty(node.name.getText()) ?? [],
  );
  return (
    fields.map(({ valueDeclaration }) => valueDeclaration).find((field) => field && sourceOf(field)) ?? node
  );
}

function ofTag(tag: ts.JSDocTag): string[] {
  const text = (ts.getTextOfJSDocComment(tag.comment) ?? "").replace(/^- /, "");
  if (ts.isJSDocParameterTag(tag)) return split(`\`${tag.name.getText()}\`: ${text}`);
  switch (tag.tagName.text) {
    case "example":
      return split(text);
    case "returns":
      return split(`**Returns** ${text}`);
    case "throws":
      return split(`**Throws** ${withLinkedErrors(text)}`);
    case "deprecated":
      return split(text);
    default:
      throw new Error(`${tag.getSourceFile().fileName}: the reference does not know @${tag.tagName.text}.`);
  }
}

/** Links error class names that appear as plain words. */
function withLinkedErrors(text: string): string {
  return text.replace(/`[^`]*`|\{@link[^}]*\}|\b([A-Z]\w+Error)\b/g, (whole, name) =>
    name ? `{@link ${name}}` : whole,
  );
}

/** Puts each paragraph on one line, so searching for a name returns the whole paragraph. */
function split(text: string): string[] {
  return text
    .split(/(^```[\s\S]*?^```$)/m)
    .flatMap((part) => (part.startsWith("```") ? [part] : part.split(/\n\s*\n/).map(prose)))
    .filter((paragraph) => paragraph !== "");
}

function prose(text: string): string {
  return text
    .trim()
    .replace(/\s*\n(?!\s*(?:- |\||\d+\. ))\s*/g, " ")
    .replace(/`[^`]*`|</g, (found) => (found === "<" ? "&lt;" : found));
}
