import type { Plugin } from "rolldown";
import { type ESTree, Visitor } from "rolldown/utils";

// V8 compiles a function at its first call. For the hundreds that a lock needs, that would use up the 10 ms of CPU that
// Cloudflare's free plan allows a request. A function in parentheses is compiled when its module is loaded, for which a
// Worker has a limit of its own. There is no such form for the methods of a class.

/** What every lock runs through. Other code stays as it is, since an import would pay for functions that it never calls. */
const OF_EVERY_LOCK = /\/packages\/sdk\/core\/((calls|commands|lease|queue|store)\/)?[\w-]+\.ts$/;

/** Turns each `function f() {}` at the top of these modules into `const f = (function f() {})`. */
export const compiledAtLoad: Plugin = {
  name: "compiled-at-load",
  transform(code, id) {
    if (!OF_EVERY_LOCK.test(id.replaceAll("\\", "/"))) return null;
    const program = this.parse(code, { lang: "ts" });
    const statements = program.body.map((statement) => ({
      statement,
      node: statement.type === "ExportNamedDeclaration" ? statement.declaration : statement,
    }));
    // A constant cannot have the signatures of an overloaded function.
    const overloaded = statements.flatMap(({ node }) =>
      node?.type === "TSDeclareFunction" ? [node.id?.name] : [],
    );
    const functions: string[] = [];
    const others: string[] = [];
    for (const { statement, node } of statements) {
      if (node?.type === "FunctionDeclaration" && !overloaded.includes(node.id?.name)) {
        const text = withArrowsInParentheses(code, { ...program, body: [node] }, node);
        functions.push(`${node === statement ? "" : "export "}const ${node.id?.name} = (${text});`);
      } else others.push(code.slice(statement.start, statement.end));
    }
    // The functions come first, since the other statements could call a declaration that stands below them.
    return { code: [...functions, ...others].join("\n"), map: null };
  },
};

/** Returns the code of a range. `program` has the syntax of that range only. */
function withArrowsInParentheses(code: string, program: ESTree.Program, range: ESTree.Span): string {
  let text = "";
  let copiedUntil = range.start;
  const insert = (parenthesis: string, at: number) => {
    text += code.slice(copiedUntil, at) + parenthesis;
    copiedUntil = at;
  };
  new Visitor({
    ArrowFunctionExpression: ({ start }) => insert("(", start),
    "ArrowFunctionExpression:exit": ({ end }) => insert(")", end),
  }).visit(program);
  return text + code.slice(copiedUntil, range.end);
}
