import ts from "typescript-api";
import { alias, constant, signature, typeOf } from "./code.ts";
import { paragraphsOf } from "./comments.ts";
import { createLinks } from "./links.ts";
import { callsOf, isSchema, mentionedBy, outline, type Section } from "./outline.ts";
import { checker, EXPORTS, hasTag, type Member } from "./sources.ts";
import { TOPICS, type Topic } from "./topics.ts";

export const UPDATE = "npm run check:reference -- --update";
const NOTICE = `<!-- Generated from the JSDoc. Change that, and run \`${UPDATE}\`. -->`;

const FENCE = "```";

const sections = outline();
const { headingOf, link, resolve } = createLinks(sections);
/**
 * Where each member is documented. Inheriting types link there, unless they're in another page's "Start here" section.
 */
const places = new Map<ts.Node | undefined, Section>();

/** Generated page contents, by filename. */
export const PAGES: ReadonlyMap<string, string> = new Map([
  ...TOPICS.map((topic) => [`${topic.file}.md`, topicPage(topic)] as const),
  ["deprecated.md", deprecatedPage()],
]);

function topicPage(topic: Topic): string {
  const own = sections.filter((section) => section.topic === topic);
  const part = (title: string, intro: string[], some: Section[]) =>
    some.length > 0 ? [`## ${title}`, ...intro, ...some.flatMap(describe)] : [];
  const rest = own.filter((section) => !isFirst(section));
  return page(topic.title, [
    "This page is part of [the reference](../README.md). Times are in milliseconds, and `?` marks optional members.\n" +
      "See [Error codes](../errors.md) for how to handle each `HoldfastError`.",
    ...part("Start here", [], own.filter(isFirst)),
    ...part(
      "Advanced",
      [],
      rest.filter(({ entry }) => entry),
    ),
    ...part(
      "Supporting types",
      ["These types appear in the signatures above but aren't exported."],
      rest.filter(({ entry }) => !entry),
    ),
  ]);
}

function isFirst({ topic, name }: Section): boolean {
  return topic.first.includes(name);
}

function describe(section: Section): string[] {
  const { topic, symbol, nodes, members } = section;
  const isHere = ({ nodes: [node] }: Member) =>
    !places.has(node) || (isFirst(section) && places.get(node)?.topic !== topic);
  const listed = members.filter(isHere);
  const elsewhere = Map.groupBy(
    members.filter((member) => !isHere(member)),
    ({ nodes: [node] }) => places.get(node) as Section,
  );
  for (const [node] of [nodes, ...listed.map((member) => member.nodes)]) places.set(node, section);
  const types = mentionedBy(section, listed).flatMap((type) =>
    sections.filter((other) => other.symbol === type && type !== symbol),
  );
  return [
    `### ${headingOf(section)}`,
    ...importOf(section),
    ...formsOf(section),
    ...(listed.length > 0 ? [listed.map(item).join("\n")] : []),
    ...[...elsewhere].map(([place, some]) =>
      place.symbol
        ? `Same as in ${link(place, topic)}: ${some.map(({ name }) => `\`${name}\``).join(", ")}.`
        : `See also ${link(place, topic)}.`,
    ),
    ...(types.length > 0 ? [`Types: ${types.map((type) => link(type, topic)).join(", ")}.`] : []),
  ].map((block) => resolve(block, topic));
}

function importOf({ symbol, entry }: Section): string[] {
  if (!entry) return [];
  const all = EXPORTS.filter((one) => one.symbol === symbol && one.advice === undefined);
  // Types are exported alongside the functions that use them, so one entry point is enough.
  const shown =
    symbol && symbol.flags & ts.SymbolFlags.Value ? all : all.filter((one) => one.entry === entry);
  const entries = shown.map(
    (one) => `\`${one.entry}\`${one.name === "default" ? " (its default export)" : ""}`,
  );
  return [`From ${entries.join(", ")}.`];
}

/** Renders the declaration and its signatures with their comments. Undocumented overloads join the previous one. */
function formsOf(section: Section): string[] {
  const { name, nodes, members } = section;
  if (isSchema(section)) return paragraphsOf(nodes);
  const others = nodes.filter((node) => !ts.isFunctionLike(node));
  const declared = others.flatMap((node) => {
    if (ts.isVariableDeclaration(node)) return constant(name, node) ?? [];
    if (ts.isTypeAliasDeclaration(node)) return members.length > 0 ? [] : alias(node);
    if (ts.isInterfaceDeclaration(node))
      return members.length + callsOf(section).length > 0 ? [] : alias(node);
    const parent = ts.isClassDeclaration(node) && node.heritageClauses?.[0];
    return parent ? `class ${name} ${parent.getText()}` : [];
  });
  const forms = [{ lines: declared, text: paragraphsOf(others) }];
  for (const call of callsOf(section)) {
    const text = paragraphsOf([call]);
    if (text.length > 0) forms.push({ lines: [], text });
    forms.at(-1)?.lines.push(signature(labelOf(name, call), call));
  }
  return forms.flatMap(({ lines, text }) =>
    lines.length > 0 ? [`${FENCE}ts\n${lines.join("\n")}\n${FENCE}`, ...text] : text,
  );
}

function labelOf(name: string, call: ts.SignatureDeclaration): string {
  if (ts.isFunctionDeclaration(call)) return `function ${name}`;
  if (ts.isConstructorDeclaration(call)) return `new ${name}`;
  if (ts.isMethodDeclaration(call)) return `${name}.${call.name.getText()}`;
  return name.replace(/^./, (letter) => letter.toLowerCase());
}

function item({ name, isOptional, nodes }: Member): string {
  const label = isOptional ? `${name}?` : name;
  const forms = nodes.map((node) =>
    ts.isMethodSignature(node) || ts.isMethodDeclaration(node)
      ? signature(label, node, Number.POSITIVE_INFINITY)
      : `${label}: ${typeOf(node)}`,
  );
  const code = [...new Set(forms)].map((form) => (form.includes("`") ? `\`\` ${form} \`\`` : `\`${form}\``));
  const text = [paragraphsOf(nodes).join("\n\n"), ...nodes.flatMap(innerItems)].join("\n");
  return `- ${code.join(" or ")}${text && ": "}${text.replace(/\n(?=.)/g, "\n  ")}`;
}

/** Lists the documented fields of an option's inline type. */
function innerItems(node: ts.Node): string[] {
  const found: string[] = [];
  ts.forEachChild(node, (child) => {
    if (ts.isBlock(child)) return;
    const text = ts.isPropertySignature(child) ? paragraphsOf([child]).join(" ") : "";
    if (text) found.push(`- \`${(child as ts.PropertySignature).name.getText()}\`: ${text}`);
    found.push(...innerItems(child));
  });
  return found;
}

function deprecatedPage(): string {
  const names = EXPORTS.filter(({ advice }) => advice !== undefined);
  const byEntry = [...Map.groupBy(names, ({ entry }) => entry)].flatMap(([entry, some]) => [
    `## ${entry}`,
    [...Map.groupBy(some, ({ advice }) => advice)]
      .map(([advice, same]) => `- ${same.map(({ name }) => `\`${name}\``).join(", ")}: ${advice}`)
      .join("\n"),
  ]);
  const members = sections.flatMap(({ name, symbol, members }) =>
    (symbol && members.length > 0 ? checker.getDeclaredTypeOfSymbol(symbol).getProperties() : [])
      .filter(({ declarations = [] }) => declarations.some((node) => hasTag(node, "deprecated")))
      .map(({ name: member, declarations = [] }) => {
        const old = declarations.filter((node) => hasTag(node, "deprecated"));
        return `- \`${name}.${member}\`: ${paragraphsOf(old).join(" ")}`;
      }),
  );
  const blocks = [...byEntry, "## Options, fields, and methods", members.join("\n")];
  return page("Deprecated exports", [
    "These exports still work, but new code doesn't need them.",
    ...blocks.map((block) => resolve(block, undefined)),
  ]);
}

function page(title: string, blocks: readonly string[]): string {
  return `${[`# ${title}`, NOTICE, ...blocks].join("\n\n")}\n`;
}
