import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

// The build's eager-compile plugin selects files by path, so moving one would silently slow down first calls.

const modules = globSync(join(import.meta.dirname, "../../dist/*.js"))
  .map((file) => readFileSync(file, "utf8"))
  .join("\n");
const isParenthesized = (name: string) =>
  new RegExp(`const ${name} = \\((async )?function ${name}\\(`).test(modules);

it.each(["createLocks", "isFirst", "createOnce", "createCron"])(
  "the built %s is in parentheses, so V8 compiles it when the module loads",
  (name) => expect(isParenthesized(name)).toBe(true),
);

it("the built createClient is left as it is, because it isn't on the hot path", () => {
  expect(modules.includes("function createClient(")).toBe(true);
  expect(isParenthesized("createClient")).toBe(false);
});
