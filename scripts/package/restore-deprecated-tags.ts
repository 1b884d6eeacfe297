import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "rolldown/utils";

// Restores `@deprecated` tags that the declaration bundler drops. A deprecated name is often an alias, so its tag is on
// the export statement, and the bundler drops comments on exports. Without the tag, editors would suggest the old name
// as if it were current.

/** `@deprecated` messages by export name. */
export type Deprecations = ReadonlyMap<string, string>;

const deprecationsByFile = new Map<string, Deprecations>();

export function deprecatedExports(file: string): Deprecations {
  const deprecations = deprecationsByFile.get(file) ?? readDeprecations(file);
  deprecationsByFile.set(file, deprecations);
  return deprecations;
}

function readDeprecations(file: string): Deprecations {
  const text = readFileSync(file, "utf8");
  const { program, comments } = parseSync(file, text);
  const messageAbove = ({ start }: { start: number }) => {
    const comment = comments.findLast(({ end }) => end <= start);
    if (!comment || text.slice(comment.end, start).trim() !== "") return undefined;
    return /@deprecated\b(.*?)(?=\s@\w|$)/s
      .exec(comment.value)?.[1]
      ?.replace(/\s*\n\s*\*?\s*/g, " ")
      .trim();
  };
  const reExportedFrom = (source: { value: string } | null): Deprecations =>
    source?.value.startsWith(".") ? deprecatedExports(join(file, "..", source.value)) : new Map();

  const deprecations = new Map<string, string>();
  const record = (name: string, message: string | undefined) =>
    message !== undefined && deprecations.set(name, message);
  for (const node of program.body) {
    if (node.type === "ExportAllDeclaration" && !node.exported)
      for (const [name, message] of reExportedFrom(node.source)) record(name, message);
    if (node.type !== "ExportNamedDeclaration") continue;
    for (const specifier of node.specifiers) {
      const original = reExportedFrom(node.source).get(nameOf(specifier.local));
      record(nameOf(specifier.exported), messageAbove(specifier) ?? messageAbove(node) ?? original);
    }
    const { declaration } = node;
    // Skip overload signatures. Usually only one of them is deprecated, not the whole function.
    if (!declaration || declaration.type === "TSDeclareFunction") continue;
    for (const part of declaration.type === "VariableDeclaration" ? declaration.declarations : [declaration])
      if (part.id?.type === "Identifier") record(part.id.name, messageAbove(node));
  }
  return deprecations;
}

/** Matches types and classes, but not uppercase constants. */
const TYPE_NAME = /^[A-Z].*[a-z]/;

/**
 * A `@deprecated` tag on an export makes editors show the name in strikethrough. But editors only move the name to the
 * end of their suggestions if its declaration is tagged too, so each deprecated function and constant also gets its own
 * tagged declaration.
 */
export function markDeprecated(declarations: string, deprecations: Deprecations): string {
  const specifiers = parseSync("entry.d.ts", declarations).program.body.flatMap((node) =>
    node.type === "ExportNamedDeclaration" && !node.source ? node.specifiers : [],
  );
  let marked = declarations;
  // Iterate backward so earlier offsets stay valid.
  for (const { local, exported, start, end } of specifiers.reverse()) {
    const name = nameOf(exported);
    if (!deprecations.has(name)) continue;
    const tag = `\n/** @deprecated ${deprecations.get(name)} */\n`;
    const isType = TYPE_NAME.test(name);
    const specifier = isType ? marked.slice(start, end) : `${name}$old as ${name}`;
    marked = marked.slice(0, start) + tag + specifier + marked.slice(end);
    if (!isType) marked += `${tag}declare const ${name}$old: typeof ${nameOf(local)};`;
  }
  return marked;
}

function nameOf(node: { name: string } | { value: string }): string {
  return "name" in node ? node.name : node.value;
}
