import ts from "typescript-api";
import { typesIn } from "./code.ts";
import { checker, declarationsOf, EXPORTS, isPublic, type Member, membersOf, sourceOf } from "./sources.ts";
import { SCHEMAS, SPLIT, TOPICS, type Topic, topicOf } from "./topics.ts";

// Decides where each name is documented.

/** A heading in the reference and its content. */
export interface Section {
  readonly topic: Topic;
  /** `createLocks`, or `Locks.request`. */
  readonly name: string;
  readonly symbol: ts.Symbol | undefined;
  readonly nodes: readonly ts.Declaration[];
  readonly members: readonly Member[];
  /** The first entry point that exports it. Undefined for methods and unexported supporting types. */
  readonly entry?: string;
}

export function outline(): Section[] {
  const described = new Map<ts.Symbol, Section>();
  const current = EXPORTS.filter(({ advice }) => advice === undefined).map((one) => {
    const [node] = declarationsOf(one.symbol);
    return { ...one, topic: topicOf((SPLIT.includes(one.entry) && node && sourceOf(node)) || one.source) };
  });
  for (const topic of TOPICS)
    for (const { name, entry, symbol } of current.filter((one) => one.topic === topic))
      if (!described.has(symbol))
        described.set(symbol, { ...sectionOf(topic, symbol), ...(name !== "default" && { name }), entry });
  // This loop also visits sections added during iteration.
  for (const section of described.values())
    for (const part of mentionedBy(section))
      if (!described.has(part) && declarationsOf(part).length > 0)
        described.set(part, sectionOf(section.topic, part));
  return TOPICS.flatMap((topic) =>
    ordered(
      topic,
      [...described.values()].filter((section) => section.topic === topic),
    ),
  );
}

function sectionOf(topic: Topic, symbol: ts.Symbol): Section {
  const nodes = declarationsOf(symbol);
  const name = nodes.map(ts.getNameOfDeclaration)[0]?.getText() ?? symbol.name;
  // List options individually, because a type like `Pick<A, …> & B` tells readers nothing.
  const isListed = checker.getDeclaredTypeOfSymbol(symbol).isClassOrInterface() || name.endsWith("Options");
  return { topic, name, symbol, nodes, members: isListed ? membersOf(symbol) : [] };
}

/** Puts `topic.first` first, then functions and classes, then types. */
function ordered({ first, file }: Topic, sections: readonly Section[]): Section[] {
  const rank = ({ symbol, entry }: Section) =>
    !entry ? 2 : symbol && symbol.flags & ts.SymbolFlags.Value ? 0 : 1;
  const all = sections.toSorted((a, b) => rank(a) - rank(b));
  const leading = first.flatMap((name): Section[] => {
    const [owner, method] = name.split(".");
    const found = all.filter((section) => section.name === owner);
    const member = found[0]?.members.find((one) => one.name === method);
    if (!found[0] || (method && !member)) throw new Error(`The page ${file} has no ${name} to begin with.`);
    return member
      ? [{ topic: found[0].topic, name, symbol: undefined, nodes: member.nodes, members: [] }]
      : found;
  });
  return [...leading, ...all.filter((section) => !leading.includes(section))];
}

export function isSchema({ nodes }: Section): boolean {
  return nodes.some((node) => sourceOf(node)?.startsWith(SCHEMAS) && !ts.isInterfaceDeclaration(node));
}

/** Returns a section's call signatures, constructors, and static methods. */
export function callsOf({ symbol, nodes }: Section): ts.SignatureDeclaration[] {
  const inside = nodes.filter(ts.isClassDeclaration).flatMap(({ members }) => members.filter(isPublic));
  const isStatic = (node: ts.Declaration) => ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Static;
  const isInterface = symbol && symbol.flags & ts.SymbolFlags.Interface;
  return [
    ...nodes.filter(ts.isFunctionLike),
    ...inside.filter(ts.isConstructorDeclaration),
    ...inside.filter(ts.isMethodDeclaration).filter((node) => isStatic(node) && ts.isIdentifier(node.name)),
    // Reverse the overloads so the plain call, declared last, appears first.
    ...(isInterface ? checker.getDeclaredTypeOfSymbol(symbol).getCallSignatures() : [])
      .map((call) => call.getDeclaration())
      .reverse(),
  ];
}

/** Returns the types visible in a section. */
export function mentionedBy(section: Section, members = section.members): ts.Symbol[] {
  if (isSchema(section)) return [];
  const whole = section.members.length > 0 ? [] : section.nodes;
  return [
    ...new Set([...whole, ...callsOf(section), ...members.flatMap(({ nodes }) => nodes)].flatMap(typesIn)),
  ];
}
