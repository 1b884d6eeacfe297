import ts from "typescript-api";
import { describe, expect, it } from "vitest";
import { TypeComparison } from "./compare-types.ts";

/** Returns the breaking changes when an imported value's type goes from `before` to `now`. */
function breaksOf(before: string, now: string): string[] {
  const source = ts.createSourceFile(
    "a.ts",
    `declare const a: ${before}, b: ${now};`,
    ts.ScriptTarget.ESNext,
    true,
  );
  const options = { strict: true, types: [], lib: ["lib.es5.d.ts"] };
  const host = ts.createCompilerHost(options);
  const { getSourceFile } = host;
  host.getSourceFile = (name, ...rest) => (name === "a.ts" ? source : getSourceFile(name, ...rest));
  const checker = ts.createProgram(["a.ts"], options, host).getTypeChecker();
  const { declarations } = (source.statements[0] as ts.VariableStatement).declarationList;
  const [was, is] = declarations.map((node) => checker.getTypeAtLocation(node)) as [ts.Type, ts.Type];
  return new TypeComparison(checker, { createdByPackage: [], opaque: [] }).compare(was, is, "reads", "f");
}

describe("TypeComparison with breaking changes", () => {
  it.each([
    ["(o: { acks?: 1; url: 1 }) => 1", "(o: { url: 1 }) => 1", "f(o).acks: is gone"],
    ["(o: { a: 1 }) => 1", "(o: { a: 1; b: 1 }) => 1", "f(o).b: is new, and required"],
    ["(o: { a?: 1 }) => 1", "(o: { a: 1 }) => 1", "f(o).a: lost the case undefined"],
    ["(o: 'a' | 'b') => 1", "(o: 'a') => 1", 'f(o): lost the case "b"'],
    ["() => 1", "(a: 1) => 1", "f: needs more arguments"],
    ["(a: 1, stopAfter?: 1) => 1", "(a: 1) => 1", "f(stopAfter): is gone"],
    ["() => { text: string }", "() => { text?: string }", "f().text: may now be missing"],
    ["() => { status: 1 }", "() => Promise<{ status: 1 }>", "f().status: is gone"],
    [
      "<T>(work: () => T) => T",
      "<T extends object>(work: () => T) => T",
      "f(work)(): was unknown, is object",
    ],
  ])("reports the change from %s to %s", (before, now, line) => {
    expect(breaksOf(before, now)).toEqual([line]);
  });
});

describe("TypeComparison with backward-compatible changes", () => {
  it.each([
    ["(o: { a: 1 }) => 1", "(o?: { a?: 1; b?: 1 }, more?: 1) => 1"],
    ["() => { a: 1 }", "() => { a: 1; b: 1 }"],
    ["() => { code: 'a' | 'b' }", "() => { code: 'a' | 'b' | 'c' }"],
    ["(work: (a: 1) => void) => 1", "(work: (a: 1, b: 1) => void) => 1"],
  ])("allows the change from %s to %s", (before, now) => {
    expect(breaksOf(before, now)).toEqual([]);
  });
});
