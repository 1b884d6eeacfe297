import { parseSync, Visitor } from "rolldown/utils";

export interface Import {
  /** As it is written. */
  readonly request: string;
  /** Whether it leaves nothing in the built code. */
  readonly isOfTypes: boolean;
}

/** Finds a file's imports and re-exports, also the dynamic ones and those inside a type. */
export function findImports(file: string, code: string): Import[] {
  const found: Import[] = [];
  const add = (source: { readonly type: string; readonly value?: unknown } | null, isOfTypes: boolean) => {
    if (typeof source?.value === "string") found.push({ request: source.value, isOfTypes });
  };
  new Visitor({
    ImportDeclaration: ({ source, importKind }) => add(source, importKind === "type"),
    ExportNamedDeclaration: ({ source, exportKind }) => add(source, exportKind === "type"),
    ExportAllDeclaration: ({ source, exportKind }) => add(source, exportKind === "type"),
    ImportExpression: ({ source }) => add(source, false),
    TSImportType: ({ source }) => add(source, true),
  }).visit(parseSync(file, code).program);
  return found;
}
