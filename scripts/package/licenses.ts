import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Plugin } from "rolldown";

const INTRODUCTION =
  "Holdfast doesn't install any dependencies. It bundles code from these libraries, whose licenses follow the list.";
const SEPARATOR = `\n\n${"-".repeat(80)}\n`;

/** Collects the licenses that must ship with bundled libraries. Every bundler must use the plugin. */
export function createLicenseCollector(ownSources: string) {
  const folders = new Set<string>();
  const plugin: Plugin = {
    name: "licences",
    generateBundle(_options, output) {
      for (const file of Object.values(output))
        for (const id of file.type === "chunk" ? file.moduleIds : [])
          if (id.includes("/node_modules/") || !id.startsWith(ownSources)) {
            const folder = findPackageRoot(id);
            if (folder !== undefined) folders.add(folder);
          }
    },
  };
  function text(): string {
    const notices = new Map([...folders].map(readNotice));
    const titles = [...notices.keys()].sort();
    const sections = titles.map((title) => `${title}\n\n${notices.get(title)}`);
    return `${[`${INTRODUCTION}\n\n${titles.join("\n")}`, ...sections].join(SEPARATOR)}\n`;
  }
  return { plugin, text };
}

function findPackageRoot(id: string): string | undefined {
  for (let folder = dirname(id); folder.includes("node_modules"); folder = dirname(folder)) {
    const manifest = join(folder, "package.json");
    // A package.json doesn't always mark a package's root. Subfolders such as `preact/hooks` can have their own
    // package.json, complete with a `name` field.
    const isPackageRoot = /node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+$/.test(folder);
    if (isPackageRoot && existsSync(manifest)) return folder;
  }
  return undefined;
}

function readNotice(folder: string): [title: string, text: string] {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
  const licenseText = file
    ? readFileSync(join(folder, file), "utf8").trim()
    : `The package declares this license but doesn't include a license file: https://www.npmjs.com/package/${name}`;
  return [`${name} ${version} (${license})`, licenseText];
}
