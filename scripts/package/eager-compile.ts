import type { Plugin } from "rolldown";
import type { ESTree } from "rolldown/utils";

// V8 normally compiles a function on its first call. A lock needs hundreds of functions, and compiling them would
// exhaust the 10 ms of CPU per request on Cloudflare's free plan. V8 compiles a function at module load instead if it's
// wrapped in parentheses, and module load has a separate CPU limit. Getters and class methods can't be wrapped this
// way.

/**
 * Folders in `packages/sdk` on the hot path for locks, `isFirst`, `once`, and jobs. Only these are rewritten.
 * Otherwise, importing the package would spend time compiling functions that the app never calls.
 */
const FOLDERS = [
  "core(/(calls|commands|lease|queue|store))?",
  "runs(/(attempt|commands|results))?",
  "(first|once)(/commands)?",
  "cron(/(commands|job|schedule|platforms|platforms/cloudflare))?",
];
const OF_EVERY_CALL = new RegExp(`/packages/sdk/((${FOLDERS.join("|")})/[\\w-]+|core/kinds/mutexes)\\.ts$`);

export const compiledAtLoad: Plugin = {
  name: "compiled-at-load",
  transform(code, id) {
    if (!OF_EVERY_CALL.test(id.replaceAll("\\", "/"))) return null;
    return { code: rewrite(code, this.parse(code, { lang: "ts" })), map: null };
  },
};

function rewrite(code: string, node: ESTree.Node): string {
  switch (node.type) {
    case "Program":
      return rewriteStatements(code, node.body);
    case "BlockStatement":
      return `{\n${rewriteStatements(code, node.body)}\n}`;
    case "FunctionExpression":
      return `(${rewriteParts(code, node)})`;
    case "ArrowFunctionExpression":
      return `(${rewriteArrow(code, node)})`;
    case "Property":
    case "MethodDefinition":
      return node.type === "Property" && node.kind === "init" && !node.method
        ? rewriteParts(code, node)
        : rewriteMethod(code, node);
    default:
      return rewriteParts(code, node);
  }
}

/** Turns each `function f() {}` into `const f = (function f() {})`. */
function rewriteStatements(code: string, body: readonly ESTree.Node[]): string {
  const statements = body.map((statement) => ({
    statement,
    node: statement.type === "ExportNamedDeclaration" ? statement.declaration : statement,
  }));
  // A constant can't have overload signatures.
  const overloaded = statements.flatMap(({ node }) =>
    node?.type === "TSDeclareFunction" ? [node.id?.name] : [],
  );
  const functions: string[] = [];
  const others: string[] = [];
  for (const { statement, node } of statements) {
    if (node?.type === "FunctionDeclaration" && !overloaded.includes(node.id?.name))
      functions.push(
        `${node === statement ? "" : "export "}const ${node.id?.name} = (${rewriteParts(code, node)});`,
      );
    else others.push(rewrite(code, statement));
  }
  // Hoist the functions, because other statements may call one that's declared later.
  return [...functions, ...others].join("\n");
}

/** Turns the object method `f() {}` into `f: (function () {})`. Other methods keep their form. */
function rewriteMethod(code: string, node: ESTree.Node & { key: ESTree.Span; value: ESTree.Node }): string {
  const value = node.value as ESTree.Function;
  const text = rewriteParts(code, value);
  const isPlain = node.type === "Property" && node.method && !node.computed && !value.generator;
  if (!isPlain || /\bsuper\b/.test(text)) return code.slice(node.start, value.start) + text;
  return `${code.slice(node.key.start, node.key.end)}: (${value.async ? "async " : ""}function ${text})`;
}

/** V8 ignores parentheses around async arrows, so convert them to regular functions unless that changes behavior. */
function rewriteArrow(code: string, node: ESTree.ArrowFunctionExpression): string {
  if (!node.async || /\b(this|arguments|super)\b/.test(code.slice(node.start, node.end)))
    return rewriteParts(code, node);
  const arrowAt = code.lastIndexOf("=>", node.body.start);
  const head = rewriteParts(code, node, node.start + "async".length, arrowAt);
  const body = rewriteParts(code, node, arrowAt + "=>".length);
  return `async function ${head}${node.expression ? `{ return (${body}); }` : body}`;
}

/** Returns a node's code from `start` to `end`, rewriting only its children. */
function rewriteParts(code: string, node: ESTree.Node, start = node.start, end = node.end): string {
  const parts = Object.values(node)
    .flat()
    .filter((part): part is ESTree.Node => typeof part?.type === "string")
    .sort((one, other) => one.start - other.start || other.end - one.end);
  let text = "";
  let copiedUntil = start;
  for (const part of parts) {
    // In `{ name }`, the key and value share a source range.
    if (part.start < copiedUntil || part.end > end) continue;
    text += code.slice(copiedUntil, part.start) + rewrite(code, part);
    copiedUntil = part.end;
  }
  return text + code.slice(copiedUntil, end);
}
