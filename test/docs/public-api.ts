import { join } from "node:path";
import ts from "typescript-api";
import { ENTRIES } from "../../scripts/package/entries.ts";

/** What the package exports and does not deprecate, read from its sources. */
export interface PublicApi {
  /** The functions, classes and constants of each entry. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  /** The options and methods of all entries, by the name of the type that declares them. */
  readonly members: ReadonlyMap<string, ReadonlySet<string>>;
}

const PACKAGES = join(import.meta.dirname, "../../packages");

export function readPublicApi(): PublicApi {
  const files = Object.entries(ENTRIES).map(([entry, file]) => [entry, join(PACKAGES, file)] as const);
  const program = ts.createProgram(
    files.map(([, file]) => file),
    {
      strict: true,
      noEmit: true,
      allowImportingTsExtensions: true,
      module: ts.ModuleKind.Preserve,
      target: ts.ScriptTarget.ESNext,
      types: [],
    },
  );
  const checker = program.getTypeChecker();
  const values = new Map<string, string[]>();
  const members = new Map<string, Set<string>>();

  /** Follows exports to their declaration. `undefined` if one on the way is deprecated. */
  function declared(symbol: ts.Symbol | undefined): ts.Symbol | undefined {
    if (!symbol || isDeprecated(symbol)) return undefined;
    return symbol.flags & ts.SymbolFlags.Alias ? declared(checker.getImmediateAliasedSymbol(symbol)) : symbol;
  }

  function addMembers(symbol: ts.Symbol): void {
    const areOptions = symbol.name.endsWith("Options");
    const type = checker.getDeclaredTypeOfSymbol(symbol);
    for (const member of (type.isUnion() ? type.types : [type]).flatMap((part) => part.getProperties())) {
      const [node] = member.declarations ?? [];
      const isOurs = node && !node.getSourceFile().fileName.includes("node_modules");
      const isMethod = checker.getTypeOfSymbol(member).getNonNullableType().getCallSignatures().length > 0;
      if (
        !isOurs ||
        isDeprecated(member) ||
        isInternal(member) ||
        !/^[a-z]/i.test(member.name) ||
        !(areOptions || isMethod)
      )
        continue;
      const owner = ts.findAncestor(node, isNamedType)?.name?.text ?? symbol.name;
      members.set(owner, (members.get(owner) ?? new Set<string>()).add(member.name));
    }
  }

  for (const [entry, file] of files) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file) as ts.SourceFile) as ts.Symbol;
    const exported = checker.getExportsOfModule(module).flatMap((alias) => {
      const symbol = declared(alias);
      return symbol && alias.name !== "default" ? [{ name: alias.name, symbol }] : [];
    });
    values.set(
      entry,
      exported.filter(({ symbol }) => symbol.flags & ts.SymbolFlags.Value).map(({ name }) => name),
    );
    for (const { symbol } of exported) if (symbol.flags & ts.SymbolFlags.Type) addMembers(symbol);
  }
  return { values, members };
}

function isDeprecated({ declarations = [] }: ts.Symbol): boolean {
  return declarations.length > 0 && declarations.every((node) => ts.getJSDocDeprecatedTag(node));
}

/** The build leaves these out of the declarations. */
function isInternal(symbol: ts.Symbol): boolean {
  return symbol.getJsDocTags().some(({ name }) => name === "internal");
}

function isNamedType(
  node: ts.Node,
): node is ts.InterfaceDeclaration | ts.TypeAliasDeclaration | ts.ClassDeclaration {
  return ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node) || ts.isClassDeclaration(node);
}
