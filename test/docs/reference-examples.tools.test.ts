import ts from "typescript-api";
import { expect, it } from "vitest";
import { paragraphsOf } from "../../tools/reference/jsdoc-to-markdown.ts";

const CODE = ["await redis.kill(); // as in a crash", "await redis.restart();"];

function renderExample(lines: readonly string[]): string[] {
  const source = `/**\n * @example\n${lines.map((line) => ` * ${line}\n`).join("")} */\nfunction start() {}`;
  return paragraphsOf(ts.createSourceFile("start.ts", source, ts.ScriptTarget.Latest, true).statements);
}

it("the reference keeps an example's lines if it's fenced", () => {
  const fenced = ["```ts", ...CODE, "```"];
  expect(renderExample(fenced)).toEqual([fenced.join("\n")]);
});

it("the reference rejects an example and names its file if it isn't fenced", () => {
  expect(() => renderExample(CODE)).toThrow("start.ts: put each @example in a fenced code block.");
});
