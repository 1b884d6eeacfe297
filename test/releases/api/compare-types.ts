import ts from "typescript-api";

/**
 * How user code uses a type. It `reads` results, which must keep all their members. It `writes` arguments, which must
 * accept everything they used to. Function parameters reverse the direction.
 */
type Usage = "reads" | "writes";

/** Names of types that user code uses in fewer ways than the compiler allows. */
export interface Exceptions {
  /** User code only receives these from the package and forwards them, so they can gain members. */
  readonly createdByPackage: readonly string[];
  /** Referenced by public types, but not exported, and their members are undocumented. */
  readonly opaque: readonly string[];
}

/** Finds changes that can break code compiled against an earlier type. */
export class TypeComparison {
  readonly #checker: ts.TypeChecker;
  readonly #exceptions: Exceptions;
  /** Finished and in-progress comparisons, tracked because types can be recursive. */
  readonly #cache = new Map<ts.Type, Map<ts.Type, Partial<Record<Usage, string[]>>>>();

  constructor(checker: ts.TypeChecker, exceptions: Exceptions) {
    this.#checker = checker;
    this.#exceptions = exceptions;
  }

  /** @returns One line per breaking change, starting with the nearest named type or else `path`. */
  compare(before: ts.Type, after: ts.Type, usage: Usage, path: string): string[] {
    if (before === after || this.#exceptions.opaque.includes(ownName(before) ?? "")) return [];
    if (usage === "writes" && this.#exceptions.createdByPackage.includes(ownName(before) ?? ""))
      return this.compare(before, after, "reads", path);
    const pairs = this.#cache.get(before) ?? new Map<ts.Type, Partial<Record<Usage, string[]>>>();
    const results = pairs.get(after) ?? {};
    this.#cache.set(before, pairs.set(after, results));
    const cached = results[usage];
    if (cached) return cached;
    results[usage] = [];
    const breakingChanges = this.#compareKinds(
      before,
      after,
      usage,
      before.isUnion() || after.isUnion() ? path : (ownName(before) ?? path),
    );
    // Only cache object types. A cached result for unnamed types would report the path where they first appeared.
    if (isObject(before)) results[usage] = breakingChanges;
    else delete results[usage];
    return breakingChanges;
  }

  #compareKinds(before: ts.Type, after: ts.Type, usage: Usage, path: string): string[] {
    const checker = this.#checker;
    const [from, to] = usage === "reads" ? [after, before] : [before, after];
    const mismatch = [`${path}: was ${checker.typeToString(before)}, is ${checker.typeToString(after)}`];
    if ((before.flags | after.flags) & ts.TypeFlags.Any || to.flags & ts.TypeFlags.Unknown) return [];
    if (before.isTypeParameter() && after.isTypeParameter()) {
      const constraintOf = (type: ts.Type) =>
        checker.getBaseConstraintOfType(type) ?? checker.getUnknownType();
      return usage === "writes" ? this.compare(constraintOf(before), constraintOf(after), usage, path) : [];
    }
    // Conditional and similar types can't be compared until they're instantiated.
    if ((before.flags | after.flags) & ts.TypeFlags.Instantiable) return [];
    if (before.isUnion() || after.isUnion()) return this.#compareUnions(before, after, usage, path);
    // A string with spaces is a description, which user code doesn't compare.
    if (before.isStringLiteral() && after.isStringLiteral() && before.value.includes(" ")) return [];
    if (!isObject(before) || !isObject(after))
      return to.flags & ts.TypeFlags.Void || checker.isTypeAssignableTo(from, to) ? [] : mismatch;
    if (checker.isTupleType(before) && checker.isTupleType(after))
      return this.#compareArguments(before, after, usage, path);
    if (isLibraryType(before) && before.symbol === after.symbol)
      return this.#compareArguments(before, after, usage, path);
    if (isLibraryType(before) && isLibraryType(after)) {
      if (checker.isArrayType(before) && checker.isArrayType(after))
        return this.#compareArguments(before, after, usage, path);
      return checker.isTypeAssignableTo(from, to) ? [] : mismatch;
    }
    return [
      ...this.#compareMembers(before, after, usage, path),
      ...this.#compareSignatures(before.getCallSignatures(), after.getCallSignatures(), usage, path),
      ...this.#compareSignatures(
        before.getConstructSignatures(),
        after.getConstructSignatures(),
        usage,
        path,
      ),
    ];
  }

  /**
   * Every earlier union member needs a successor. Results can gain members, such as error codes, but not nullish ones.
   */
  #compareUnions(before: ts.Type, after: ts.Type, usage: Usage, path: string): string[] {
    const breakingChanges = casesOf(before)
      .filter((earlier) => usage === "writes" || !isNullish(earlier))
      .flatMap((earlier) => {
        const matchingCases = casesOf(after).filter((later) => this.#hasSameDiscriminants(earlier, later));
        const sameNameCases = matchingCases.filter(
          (later) => ownName(later) && ownName(later) === ownName(earlier),
        );
        const successors = sameNameCases.length > 0 ? sameNameCases : matchingCases;
        const results = successors.map((later) => this.compare(earlier, later, usage, path));
        const bestMatch = shortest(results);
        if (bestMatch === undefined || (!isObject(earlier) && bestMatch.length > 0))
          return [`${path}: lost the case ${this.#checker.typeToString(earlier)}`];
        // One member may have been split into several.
        const isInAll = (line: string) => results.every((lines) => lines.includes(line));
        return bestMatch.filter((line) => !line.includes("lost the case") || isInAll(line));
      });
    const mayBeNullish = (type: ts.Type) => casesOf(type).some(isNullish);
    if (usage === "reads" && mayBeNullish(after) && !mayBeNullish(before))
      breakingChanges.push(`${path}: may now be missing`);
    return breakingChanges;
  }

  /** Whether two objects have matching discriminants, such as `type: "lost"`. */
  #hasSameDiscriminants(before: ts.Type, after: ts.Type): boolean {
    if (!isObject(before)) return true;
    if (!isObject(after))
      return (after.flags & (ts.TypeFlags.NonPrimitive | ts.TypeFlags.Instantiable)) !== 0;
    const later = membersOf(after);
    const memberCases = (member: ts.Symbol | undefined) =>
      member ? casesOf(this.#checker.getTypeOfSymbol(member)) : [];
    return [...membersOf(before)].every(([name, member]) => {
      const tags = memberCases(member);
      if (!tags.every((tag) => tag.isStringLiteral())) return true;
      const isAccepted = (tag: ts.Type) =>
        memberCases(later.get(name)).some((candidate) => this.#checker.isTypeAssignableTo(tag, candidate));
      return tags.some(isAccepted);
    });
  }

  #compareArguments(before: ts.Type, after: ts.Type, usage: Usage, path: string): string[] {
    const [earlier, later] = [before, after].map((type) =>
      this.#checker.getTypeArguments(type as ts.TypeReference),
    );
    return (earlier ?? []).flatMap((type, i) => this.compare(type, later?.[i] ?? type, usage, path));
  }

  #compareMembers(before: ts.Type, after: ts.Type, usage: Usage, path: string): string[] {
    const [earlier, later] = [membersOf(before), membersOf(after)];
    const breakingChanges = [...earlier].flatMap(([name, member]) => {
      const successor = later.get(name);
      if (!successor) return [`${path}.${name}: is gone`];
      const [oldType, newType] = [
        this.#checker.getTypeOfSymbol(member),
        this.#checker.getTypeOfSymbol(successor),
      ];
      return this.compare(oldType, newType, usage, `${path}.${name}`);
    });
    if (usage === "reads") return breakingChanges;
    const required = [...later].filter(([name, member]) => !earlier.has(name) && !isOptional(member));
    return [...breakingChanges, ...required.map(([name]) => `${path}.${name}: is new, and required`)];
  }

  /** Every earlier overload must have a successor. */
  #compareSignatures(
    before: readonly ts.Signature[],
    after: readonly ts.Signature[],
    usage: Usage,
    path: string,
  ): string[] {
    return before.flatMap(
      (earlier) =>
        shortest(after.map((later) => this.#compareCalls(earlier, later, usage, path))) ?? [
          `${path}: cannot be called`,
        ],
    );
  }

  #compareCalls(before: ts.Signature, after: ts.Signature, usage: Usage, path: string): string[] {
    const checker = this.#checker;
    const parameterUsage = usage === "reads" ? "writes" : "reads";
    const breakingChanges = before.parameters.flatMap(({ name }, i) => {
      const [oldType, newType] = [before.getTypeParameterAtPosition(i), after.getTypeParameterAtPosition(i)];
      if (i >= after.parameters.length && !hasRest(after)) return [`${path}(${name}): is gone`];
      return this.compare(oldType, newType, parameterUsage, `${path}(${name})`);
    });
    if (usage === "reads" && requiredCount(after) > requiredCount(before))
      breakingChanges.push(`${path}: needs more arguments`);
    const [oldReturnType, newReturnType] = [
      checker.getReturnTypeOfSignature(before),
      checker.getReturnTypeOfSignature(after),
    ];
    return [...breakingChanges, ...this.compare(oldReturnType, newReturnType, usage, `${path}()`)];
  }
}

const isObject = (type: ts.Type) => (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0;
const isNullish = (type: ts.Type) => (type.flags & (ts.TypeFlags.VoidLike | ts.TypeFlags.Null)) !== 0;
const isOptional = (member: ts.Symbol) => (member.flags & ts.SymbolFlags.Optional) !== 0;
const casesOf = (type: ts.Type) => (type.isUnion() ? type.types : [type]);
const shortest = (lists: string[][]) => lists.toSorted((a, b) => a.length - b.length)[0];
const parametersOf = ({ parameters }: ts.Signature) =>
  parameters.flatMap(({ valueDeclaration: node }) => (node && ts.isParameter(node) ? [node] : []));
const hasRest = (signature: ts.Signature) => parametersOf(signature).some((node) => node.dotDotDotToken);
const requiredCount = (signature: ts.Signature) =>
  parametersOf(signature).filter((node) => !node.questionToken && !node.initializer && !node.dotDotDotToken)
    .length;

/** Whether the type is a built-in or third-party class or interface. */
function isLibraryType({ symbol }: ts.Type): boolean {
  const isNamed = (symbol?.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)) !== 0;
  return isNamed && isInLibrary(symbol);
}

function isInLibrary(symbol: ts.Symbol): boolean {
  return symbol.declarations?.[0]?.getSourceFile().fileName.includes("/node_modules/.pnpm/") === true;
}

function ownName(type: ts.Type): string | undefined {
  const symbol = type.aliasSymbol ?? type.symbol;
  const isNamed =
    symbol?.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias);
  return isNamed && !isInLibrary(symbol) ? symbol.name : undefined;
}

/** Returns public members, stripping the compiler's numeric suffix from symbols like `__@asyncDispose@12`. */
function membersOf(type: ts.Type): Map<string, ts.Symbol> {
  const isPublic = ({ name, valueDeclaration: node }: ts.Symbol) =>
    !name.startsWith("#") &&
    !(node && ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier);
  return new Map(
    type
      .getProperties()
      .filter(isPublic)
      .map((member) => [member.name.replace(/@\d+$/, ""), member]),
  );
}
