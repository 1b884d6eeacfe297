import { parseSync, Visitor } from "rolldown/utils";

/** Finds a file's imports and re-exports, including dynamic imports and import types. */
export function findImports(file: string, code: string): string[] {
  const found: string[] = [];
  const add = ({
    source,
  }: {
    readonly source: { readonly type: string; readonly value?: unknown } | null;
  }) => {
    if (typeof source?.value === "string") found.push(source.value);
  };
  new Visitor({
    ImportDeclaration: add,
    ExportNamedDeclaration: add,
    ExportAllDeclaration: add,
    ImportExpression: add,
    TSImportType: add,
  }).visit(parseSync(file, code).program);
  return found;
}
