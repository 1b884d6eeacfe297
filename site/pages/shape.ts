import { join } from "node:path";
import {
  type Context,
  DeclarationReflection,
  type ProjectReflection,
  ReflectionFlag,
  ReflectionKind,
} from "typedoc";
import ts from "typescript";
import { deprecatedExports } from "../../scripts/package/deprecated.ts";
import { entries } from "./entries.ts";

// Turns what TypeDoc has read, which mirrors the sources, into what a user of the package needs.

/** TypeDoc would name a module after its source file. */
export function nameAsImported(context: Context, module: DeclarationReflection): void {
  if (!module.kindOf(ReflectionKind.Module)) return;
  const file = context.getSymbolFromReflection(module)?.declarations?.[0]?.getSourceFile().fileName;
  module.name = entries.find(({ source }) => source === join(file ?? ""))?.name ?? module.name;
}

/** Options that are written as `A & (B | C)` would show this formula only. They get all members of its parts. */
export function listCombinedOptions(context: Context, alias: DeclarationReflection): void {
  const symbol = alias.kindOf(ReflectionKind.TypeAlias) && context.getSymbolFromReflection(alias);
  if (!symbol || !alias.name.endsWith("Options")) return;
  const { checker } = context;
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const converter = context.converter as unknown as {
    convertSymbol(scope: Context, member: ts.Symbol): void;
  };
  const variants = type.isUnion() ? type.types : [type];
  for (const member of variants.flatMap((variant) => variant.getProperties())) {
    // `store?: undefined` is no option. It only excludes one from a member of a union.
    const isExcluded = checker.getTypeOfSymbol(member).getNonNullableType().flags & ts.TypeFlags.Never;
    if (isExcluded || alias.getChildByName([member.name])) continue;
    converter.convertSymbol(context.withScope(alias), member);
    const isRequiredIn = (variant: ts.Type) => {
      const same = variant.getProperty(member.name);
      return same && !(same.flags & ts.SymbolFlags.Optional);
    };
    if (!variants.every(isRequiredIn))
      alias.getChildByName([member.name])?.setFlag(ReflectionFlag.Optional, true);
  }
}

export function removeDeprecated(project: ProjectReflection): void {
  const deprecated = new Set(
    entries.flatMap(({ name, source }) =>
      exportsOf(project, name).filter(({ name }) => deprecatedExports(source).has(name)),
    ),
  );
  const current = entries
    .flatMap(({ name }) => exportsOf(project, name))
    .filter((one) => !deprecated.has(one));
  for (const old of deprecated) {
    const successor = current.find((one) => one.isReference() && one.tryGetTargetReflectionDeep() === old);
    if (successor) takePlace(old, successor);
    project.removeReflection(successor ?? old);
  }
  for (const member of project.getReflectionsByKind(ReflectionKind.SomeMember))
    if (member.isDeprecated()) project.removeReflection(member);
}

/** TypeDoc describes a name where it is first exported. If it is deprecated only there, its description has to move. */
function takePlace(described: DeclarationReflection, reference: DeclarationReflection): void {
  const entry = reference.parent as DeclarationReflection;
  (described.parent as DeclarationReflection).removeChild(described);
  Object.assign(described, { parent: entry, name: reference.name });
  entry.addChild(described);
}

/** A page lists all members of its type, the basic ones first. Which type has passed them on does not matter to users. */
export function hideInheritance(project: ProjectReflection): void {
  const all = Object.values(project.reflections);
  const isOwn = (member: object) => Number(!("inheritedFrom" in member && member.inheritedFrom));
  for (const type of all.filter((one) => one instanceof DeclarationReflection)) {
    for (const { children } of type.groups ?? []) children.sort((a, b) => isOwn(a) - isOwn(b));
    // Of a class it does matter, for `instanceof`.
    if (type.kindOf(ReflectionKind.Interface)) delete type.typeHierarchy;
  }
  for (const member of all) Object.assign(member, { inheritedFrom: undefined, overwrites: undefined });
}

export function exportsOf(project: ProjectReflection, entry: string): DeclarationReflection[] {
  return project.children?.find(({ name }) => name === entry)?.children ?? [];
}
