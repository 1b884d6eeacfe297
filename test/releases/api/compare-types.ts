import ts from "typescript-api";

/**
 * How user code uses a type. It `reads` results, which must keep all their members. It `writes` arguments, which must
 * accept everything they used to. Function parameters reverse the direction.
 */
type Use = "reads" | "writes";

/** Names of types that user code uses in fewer ways than the compiler allows. */
export interface Exceptions {
  /** User code only receives these from the package and forwards them, so they can gain members. */
  readonly madeByPackage: readonly string[];
  /** Referenced by public types, but not exported, and their members are undocumented. */
  readonly opaque: readonly string[];
}

/** Finds changes that can break code compiled against an earlier type. */
export class TypeComparison {
  readonly #checker: ts.TypeChecker;
  readonly #exceptions: Exceptions;
  /** Finished and in-progress comparisons, tracked because types can be recursive. */
  readonly #known = new Map<ts.Type, Map<ts.Type, Partial<Record<Use, string[]>>>>();

  constructor(checker: ts.TypeChecker, exceptions: Exceptions) {
    this.#checker = checker;
    this.#exceptions = exceptions;
  }

  /** @returns One line per breaking change, starting with the nearest named type or else `path`. */
  compare(before: ts.Type, now: ts.Type, use: Use, path: string): string[] {
    if (before === now || this.#exceptions.opaque.includes(ownName(before) ?? "")) return [];
    if (use === "writes" && this.#exceptions.madeByPackage.includes(ownName(before) ?? ""))
      return this.compare(before, now, "reads", path);
    const pairs = this.#known.get(before) ?? new Map<ts.Type, Partial<Record<Use, string[]>>>();
    const results = pairs.get(now) ?? {};
    this.#known.set(before, pairs.set(now, results));
    const known = results[use];
    if (known) return known;
    results[use] = [];
    const breaks = this.#compareKinds(
      before,
      now,
      use,
      before.isUnion() || now.isUnion() ? path : (ownName(before) ?? path),
    );
    // Only cache object types. A cached result for unnamed types would report the path where they first appeared.
    if (isObject(before)) results[use] = breaks;
    else delete results[use];
    return breaks;
  }

  #compareKinds(before: ts.Type, now: ts.Type, use: Use, path: string): string[] {
    const checker = this.#checker;
    const [from, to] = use === "reads" ? [now, before] : [before, now];
    const changed = [`${path}: was ${checker.typeToString(before)}, is ${checker.typeToString(now)}`];
    if ((before.flags | now.flags) & ts.TypeFlags.Any || to.flags & ts.TypeFlags.Unknown) return [];
    if (before.isTypeParameter() && now.isTypeParameter()) {
      const bound = (type: ts.Type) => checker.getBaseConstraintOfType(type) ?? checker.getUnknownType();
      return use === "writes" ? this.compare(bound(before), bound(now), use, path) : [];
    }
    // Conditional and similar types can't be compared until they're instantiated.
    if ((before.flags | now.flags) & ts.TypeFlags.Instantiable) return [];
    if (before.isUnion() || now.isUnion()) return this.#compareUnions(before, now, use, path);
    // A string with spaces is a description, which user code doesn't compare.
    if (before.isStringLiteral() && now.isStringLiteral() && before.value.includes(" ")) return [];
    if (!isObject(before) || !isObject(now))
      return to.flags & ts.TypeFlags.Void || checker.isTypeAssignableTo(from, to) ? [] : changed;
    if (checker.isTupleType(before) && checker.isTupleType(now))
      return this.#compareArguments(before, now, use, path);
    if (isForeign(before) && before.symbol === now.symbol)
      return this.#compareArguments(before, now, use, path);
    if (isForeign(before) && isForeign(now)) {
      if (checker.isArrayType(before) && checker.isArrayType(now))
        return this.#compareArguments(before, now, use, path);
      return checker.isTypeAssignableTo(from, to) ? [] : changed;
    }
    return [
      ...this.#compareMembers(before, now, use, path),
      ...this.#compareSignatures(before.getCallSignatures(), now.getCallSignatures(), use, path),
      ...this.#compareSignatures(before.getConstructSignatures(), now.getConstructSignatures(), use, path),
    ];
  }

  /**
   * Every earlier union member needs a successor. Results can gain members, such as error codes, but not nullish ones.
   */
  #compareUnions(before: ts.Type, now: ts.Type, use: Use, path: string): string[] {
    const breaks = casesOf(before)
      .filter((earlier) => use === "writes" || !isEmpty(earlier))
      .flatMap((earlier) => {
        const alike = casesOf(now).filter((later) => this.#sameCase(earlier, later));
        const namesakes = alike.filter((later) => ownName(later) && ownName(later) === ownName(earlier));
        const successors = namesakes.length > 0 ? namesakes : alike;
        const results = successors.map((later) => this.compare(earlier, later, use, path));
        const fewest = shortest(results);
        if (fewest === undefined || (!isObject(earlier) && fewest.length > 0))
          return [`${path}: lost the case ${this.#checker.typeToString(earlier)}`];
        // One member may have been split into several.
        const isInAll = (line: string) => results.every((lines) => lines.includes(line));
        return fewest.filter((line) => !line.includes("lost the case") || isInAll(line));
      });
    const mayBeEmpty = (type: ts.Type) => casesOf(type).some(isEmpty);
    if (use === "reads" && mayBeEmpty(now) && !mayBeEmpty(before)) breaks.push(`${path}: may now be missing`);
    return breaks;
  }

  /** Whether two objects have matching discriminants, such as `type: "lost"`. */
  #sameCase(before: ts.Type, now: ts.Type): boolean {
    if (!isObject(before)) return true;
    if (!isObject(now)) return (now.flags & (ts.TypeFlags.NonPrimitive | ts.TypeFlags.Instantiable)) !== 0;
    const later = membersOf(now);
    const textsOf = (member: ts.Symbol | undefined) =>
      member ? casesOf(this.#checker.getTypeOfSymbol(member)) : [];
    return [...membersOf(before)].every(([name, member]) => {
      const tags = textsOf(member);
      if (!tags.every((tag) => tag.isStringLiteral())) return true;
      const isAccepted = (tag: ts.Type) =>
        textsOf(later.get(name)).some((text) => this.#checker.isTypeAssignableTo(tag, text));
      return tags.some(isAccepted);
    });
  }

  #compareArguments(before: ts.Type, now: ts.Type, use: Use, path: string): string[] {
    const [earlier, later] = [before, now].map((type) =>
      this.#checker.getTypeArguments(type as ts.TypeReference),
    );
    return (earlier ?? []).flatMap((type, i) => this.compare(type, later?.[i] ?? type, use, path));
  }

  #compareMembers(before: ts.Type, now: ts.Type, use: Use, path: string): string[] {
    const [earlier, later] = [membersOf(before), membersOf(now)];
    const breaks = [...earlier].flatMap(([name, member]) => {
      const successor = later.get(name);
      if (!successor) return [`${path}.${name}: is gone`];
      const [was, is] = [this.#checker.getTypeOfSymbol(member), this.#checker.getTypeOfSymbol(successor)];
      return this.compare(was, is, use, `${path}.${name}`);
    });
    if (use === "reads") return breaks;
    const required = [...later].filter(([name, member]) => !earlier.has(name) && !isOptional(member));
    return [...breaks, ...required.map(([name]) => `${path}.${name}: is new, and required`)];
  }

  /** Every earlier overload must have a successor. */
  #compareSignatures(
    before: readonly ts.Signature[],
    now: readonly ts.Signature[],
    use: Use,
    path: string,
  ): string[] {
    return before.flatMap(
      (earlier) =>
        shortest(now.map((later) => this.#compareCalls(earlier, later, use, path))) ?? [
          `${path}: cannot be called`,
        ],
    );
  }

  #compareCalls(before: ts.Signature, now: ts.Signature, use: Use, path: string): string[] {
    const checker = this.#checker;
    const opposite = use === "reads" ? "writes" : "reads";
    const breaks = before.parameters.flatMap(({ name }, i) => {
      const [was, is] = [before.getTypeParameterAtPosition(i), now.getTypeParameterAtPosition(i)];
      if (i >= now.parameters.length && !hasRest(now)) return [`${path}(${name}): is gone`];
      return this.compare(was, is, opposite, `${path}(${name})`);
    });
    if (use === "reads" && requiredCount(now) > requiredCount(before))
      breaks.push(`${path}: needs more arguments`);
    const [was, is] = [checker.getReturnTypeOfSignature(before), checker.getReturnTypeOfSignature(now)];
    return [...breaks, ...this.compare(was, is, use, `${path}()`)];
  }
}

const isObject = (type: ts.Type) => (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0;
const isEmpty = (type: ts.Type) => (type.flags & (ts.TypeFlags.VoidLike | ts.TypeFlags.Null)) !== 0;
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
function isForeign({ symbol }: ts.Type): boolean {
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
