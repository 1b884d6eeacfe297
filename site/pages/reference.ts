import { rmSync } from "node:fs";
import { join } from "node:path";
import {
  Application,
  Converter,
  DeclarationReflection,
  PageEvent,
  type ProjectReflection,
  ReflectionKind,
  Renderer,
  type Router,
  type TypeDocOptions,
} from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { deprecatedExports } from "../../scripts/package/deprecated.ts";
import { type Entry, entries } from "./entries.ts";
import { API, PAGES, ROOT, writePage } from "./folders.ts";
import {
  exportsOf,
  hideInheritance,
  listCombinedOptions,
  nameAsImported,
  removeDeprecated,
} from "./shape.ts";

/** The page and anchor of each public name, such as `createLocks` or `RequestOptions.ttlMs`. */
export type Reference = ReadonlyMap<string, string>;

/** The folder of the types that public ones are made of, but that cannot be imported. */
export const UNEXPORTED = "unexported";

const OPTIONS: TypeDocOptions & PluginOptions & { internalModule: string } = {
  entryPoints: entries.map(({ source }) => source.replaceAll("\\", "/")),
  tsconfig: join(ROOT, "site/tsconfig.reference.json"),
  plugin: ["typedoc-plugin-markdown", "typedoc-plugin-missing-exports"].map((name) =>
    import.meta.resolve(name),
  ),
  internalModule: UNEXPORTED,
  out: join(PAGES, API),
  readme: "none",
  logLevel: "Error",
  // `npm run check -- types` does that.
  skipErrorChecking: true,
  disableSources: true,
  excludeExternals: true,
  excludeInternal: true,
  // The types of the service's schemas fill many screens below this depth.
  maxTypeConversionDepth: 5,
  sort: ["source-order"],
  sortEntryPoints: false,
  groupOrder: ["Functions", "Classes", "Variables", "Interfaces", "Type Aliases", "*"],
  entryFileName: "overview",
  hidePageHeader: true,
  hideBreadcrumbs: true,
  pageTitleTemplates: { member: "{name}", module: "{name}" },
  indexFormat: "table",
  parametersFormat: "table",
  useCodeBlocks: true,
  expandObjects: true,
  expandParameters: true,
  useHTMLEncodedBrackets: true,
  sanitizeComments: true,
};

/** Empties the folder of pages, and writes the reference into it from the JSDoc of all entries. */
export async function writeReference(): Promise<Reference> {
  rmSync(PAGES, { recursive: true, force: true });
  const app = await Application.bootstrapWithPlugins(OPTIONS);
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, nameAsImported);
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, listCombinedOptions);
  // Before the plugin adds the types that the remaining names need.
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => removeDeprecated(project), Infinity);
  const project = await app.convert();
  if (!project) throw new Error("TypeDoc could not read the sources.");
  hideInheritance(project);
  app.renderer.on(PageEvent.END, addImport);
  let reference: Reference = new Map();
  app.renderer.on(Renderer.EVENT_END, () => {
    reference = addressesOf(project, app.renderer.router as Router);
  });
  await app.generateOutputs(project);
  if (app.logger.hasErrors()) throw new Error("TypeDoc could not write the reference.");
  writePage(`${API}/overview.md`, importsPage());
  writePage(`${API}/deprecated.md`, deprecatedPage());
  return reference;
}

/** Says below the title of a page where its name is imported from. */
function addImport(page: PageEvent): void {
  const { model } = page;
  if (!(model instanceof DeclarationReflection) || model.kindOf(ReflectionKind.Module)) return;
  const entry = model.parent?.name;
  const keyword = model.kindOf([ReflectionKind.Interface, ReflectionKind.TypeAlias])
    ? "import type"
    : "import";
  const names = model.name === "default" ? "…" : `{ ${model.name} }`;
  const line =
    entry === UNEXPORTED
      ? "This is part of other types, and cannot be imported."
      : `\`${keyword} ${names} from "${entry}"\``;
  page.contents = page.contents?.replace(/^# .*\n/, (title) => `${title}\n${line}\n`) ?? "";
}

function addressesOf(project: ProjectReflection, router: Router): Reference {
  const addresses = new Map<string, string>();
  const add = (name: string, described: DeclarationReflection) => {
    if (!addresses.has(name) && router.hasUrl(described))
      addresses.set(name, `${API}/${router.getFullUrl(described)}`);
  };
  const exported = entries.flatMap(({ name }) => exportsOf(project, name));
  for (const described of exported.filter((one) => !one.isReference())) {
    add(described.name, described);
    for (const member of described.children ?? []) add(`${described.name}.${member.name}`, member);
  }
  // What is left are second names, which their entry lists.
  for (const alias of exported) add(alias.name, alias);
  return addresses;
}

function importsPage(): string {
  const list = (some: Entry[]) => some.map(({ name }) => `- [\`${name}\`](./${name}/overview.md)`).join("\n");
  return `# All imports

These pages are generated from the JSDoc that your editor shows too.

${list(entries.filter(({ isForExtending }) => !isForExtending))}

## For extending Holdfast

An application needs none of these.

${list(entries.filter(({ isForExtending }) => isForExtending))}

[Deprecated names](./deprecated.md) still work, and are listed apart.
`;
}

function deprecatedPage(): string {
  const sections = entries.flatMap(({ name, source }) => {
    const lines = [...deprecatedExports(source)].map(([old, advice]) => `- \`${old}\`: ${advice}`);
    return lines.length > 0 ? [`## ${name}\n\n${lines.join("\n")}`] : [];
  });
  return `# Deprecated names\n\nPrograms that import these names keep working. New code does not need them.\n\n${sections.join("\n\n")}\n`;
}
