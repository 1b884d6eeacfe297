import ts from "typescript-api";

/**
 * How a program meets a type. It `reads` results: all that they had must still be there. It `writes` arguments: all that
 * was accepted must still be accepted. The parameters of a function have the opposite use of the function.
 */
type Use = "reads" | "writes";

/** Types, by name, that programs do not use in every way that the compiler allows. */
export interface Exceptions {
  /** Programs get these from the package and only pass them on, so they may get new members. */
  readonly madeByPackage: readonly string[];
  /** Public types mention these, but no entry exports them and no page shows their members. */
  readonly opaque: readonly string[];
}

/** Finds what can break a program that was compiled against the earlier of two types. */
export class TypeComparison {
  readonly #checker: ts.TypeChecker;
  readonly #exceptions: Exceptions;
  /** The pairs that are compared already, or right now: types refer to themselves. */
  readonly #known = new Map<ts.Type, Map<ts.Type, Partial<Record<Use, string[]>>>>();

  constructor(checker: ts.TypeChecker, exceptions: Exceptions) {
    this.#checker = checker;
    this.#exceptions = exceptions;
  }

  /** @returns a line for each break, which begins with the nearest named type, or else with `path`. */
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
    // A result for two unnamed types has the path of its first place.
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
    // Conditional types and their like have a meaning only once their arguments are known.
    if ((before.flags | now.flags) & ts.TypeFlags.Instantiable) return [];
    if (before.isUnion() || now.isUnion()) return this.#compareUnions(before, now, use, path);
    // A text with spaces is a description, which no program compares.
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

  /** Every earlier case must have a successor. A result may get new cases, such as error codes, but not an empty one. */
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
        // One case may have been split into several.
        const isInAll = (line: string) => results.every((lines) => lines.includes(line));
        return fewest.filter((line) => !line.includes("lost the case") || isInAll(line));
      });
    const mayBeEmpty = (type: ts.Type) => casesOf(type).some(isEmpty);
    if (use === "reads" && mayBeEmpty(now) && !mayBeEmpty(before)) breaks.push(`${path}: may now be missing`);
    return breaks;
  }

  /** Whether two objects agree in their fixed texts, such as `type: "lost"`. */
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

/** Whether it is a class or an interface of the language or of a library. */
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

/** The members that a program can use. The compiler numbers the names of symbols: `__@asyncDispose@12`. */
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
