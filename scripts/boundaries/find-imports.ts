import { parseSync, Visitor } from "rolldown/utils";

export function findImports(file: string, code: string): string[] {
  const specifiers: string[] = [];
  const add = ({
    source,
  }: {
    readonly source: { readonly type: string; readonly value?: unknown } | null;
  }) => {
    if (typeof source?.value === "string") specifiers.push(source.value);
  };
  new Visitor({
    ImportDeclaration: add,
    ExportNamedDeclaration: add,
    ExportAllDeclaration: add,
    ImportExpression: add,
    TSImportType: add,
  }).visit(parseSync(file, code).program);
  return specifiers;
}
