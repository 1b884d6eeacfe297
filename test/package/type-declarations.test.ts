import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync, Visitor } from "rolldown/utils";
import { expect, it } from "vitest";
import { distPathOf, ENTRIES } from "../../scripts/package/entries.ts";

const DIST = join(import.meta.dirname, "../../dist");

it("the type declarations don't use generic Uint8Array, which requires TypeScript 5.7", () => {
  const files = globSync(["*.d.ts", "types/*.d.ts"], { cwd: DIST });
  expect(files).toContain("index.d.ts");
  expect(files.filter((file) => readFileSync(join(DIST, file), "utf8").includes("Uint8Array<"))).toEqual([]);
});

/** The libraries a declaration file imports, directly or transitively. */
function librariesOf(file: string, seen = new Set<string>()): string[] {
  if (seen.has(file)) return [];
  seen.add(file);
  const { module, program } = parseSync(file, readFileSync(file, "utf8"), { lang: "dts" });
  const imports = module.staticImports.map(({ moduleRequest }) => moduleRequest.value);
  new Visitor({ TSImportType: ({ source }) => void imports.push(source.value) }).visit(program);
  return imports.flatMap((value) =>
    value.startsWith(".")
      ? librariesOf(join(file, "..", value.replace(/\.js$/, ".d.ts")), seen)
      : [value.split("/", value.startsWith("@") ? 2 : 1).join("/")],
  );
}

it("each entry point's type declarations import only libraries that its users already install", () => {
  const needed = Object.keys(ENTRIES)
    .map(
      (subpath) =>
        [subpath, [...new Set(librariesOf(join(DIST, `${distPathOf(subpath)}.d.ts`)))].sort()] as const,
    )
    .filter(([, libraries]) => libraries.length > 0);
  expect(Object.fromEntries(needed)).toEqual({
    "./upstash": ["@upstash/redis"],
    "./react": ["react"],
    "./protocol": ["@hono/zod-openapi", "zod"],
    "./dashboard": ["hono"],
    "./hono": ["hono"],
    "./hono/middleware": ["hono"],
    "./hono/opentelemetry": ["@opentelemetry/api"],
  });
});
