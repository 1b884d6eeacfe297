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
const HOT_PATH_FOLDERS = [
  "core(/(calls|commands|lease|queue|store))?",
  "runs(/(attempt|commands|results))?",
  "(first|once)(/commands)?",
  "cron(/(commands|job|schedule|platforms|platforms/cloudflare))?",
];
const HOT_PATH_PATTERN = new RegExp(
  `/packages/sdk/((${HOT_PATH_FOLDERS.join("|")})/[\\w-]+|core/kinds/mutexes)\\.ts$`,
);

export const eagerCompile: Plugin = {
  name: "eager-compile",
  transform(code, id) {
    if (!HOT_PATH_PATTERN.test(id.replaceAll("\\", "/"))) return null;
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
      return `(${rewriteChildren(code, node)})`;
    case "ArrowFunctionExpression":
      return `(${rewriteArrow(code, node)})`;
    case "Property":
    case "MethodDefinition":
      return node.type === "Property" && node.kind === "init" && !node.method
        ? rewriteChildren(code, node)
        : rewriteMethod(code, node);
    default:
      return rewriteChildren(code, node);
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
  const otherStatements: string[] = [];
  for (const { statement, node } of statements) {
    if (node?.type === "FunctionDeclaration" && !overloaded.includes(node.id?.name))
      functions.push(
        `${node === statement ? "" : "export "}const ${node.id?.name} = (${rewriteChildren(code, node)});`,
      );
    else otherStatements.push(rewrite(code, statement));
  }
  // Hoist the functions, because other statements may call one that's declared later.
  return [...functions, ...otherStatements].join("\n");
}

/** Turns the object method `f() {}` into `f: (function () {})`. Other methods keep their form. */
function rewriteMethod(code: string, node: ESTree.Node & { key: ESTree.Span; value: ESTree.Node }): string {
  const value = node.value as ESTree.Function;
  const text = rewriteChildren(code, value);
  const isPlain = node.type === "Property" && node.method && !node.computed && !value.generator;
  if (!isPlain || /\bsuper\b/.test(text)) return code.slice(node.start, value.start) + text;
  return `${code.slice(node.key.start, node.key.end)}: (${value.async ? "async " : ""}function ${text})`;
}

/** V8 ignores parentheses around async arrows, so convert them to regular functions unless that changes behavior. */
function rewriteArrow(code: string, node: ESTree.ArrowFunctionExpression): string {
  if (!node.async || /\b(this|arguments|super)\b/.test(code.slice(node.start, node.end)))
    return rewriteChildren(code, node);
  const arrowAt = code.lastIndexOf("=>", node.body.start);
  const head = rewriteChildren(code, node, node.start + "async".length, arrowAt);
  const body = rewriteChildren(code, node, arrowAt + "=>".length);
  return `async function ${head}${node.expression ? `{ return (${body}); }` : body}`;
}

/** Returns a node's code from `start` to `end`, rewriting only its children. */
function rewriteChildren(code: string, node: ESTree.Node, start = node.start, end = node.end): string {
  const children = Object.values(node)
    .flat()
    .filter((child): child is ESTree.Node => typeof child?.type === "string")
    .sort((a, b) => a.start - b.start || b.end - a.end);
  let text = "";
  let copiedUntil = start;
  for (const child of children) {
    // In `{ name }`, the key and value share a source range.
    if (child.start < copiedUntil || child.end > end) continue;
    text += code.slice(copiedUntil, child.start) + rewrite(code, child);
    copiedUntil = child.end;
  }
  return text + code.slice(copiedUntil, end);
}
