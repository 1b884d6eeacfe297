import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { usageError } from "./failures-and-exit-codes.ts";

type ManifestSection = Record<string, string> | undefined;
interface Manifest {
  readonly scripts?: ManifestSection;
  readonly dependencies?: ManifestSection;
  readonly devDependencies?: ManifestSection;
}

/**
 * Returns the files for a lock service Worker project, keyed by relative path. Up-to-date files are omitted, so a
 * second run changes nothing.
 *
 * @throws Failure, before anything is written, if the user's files or scripts conflict.
 */
export function buildWorkerFiles(folder: string): Map<string, string> {
  const readProjectFile = (path: string) =>
    existsSync(join(folder, path)) ? readFileSync(join(folder, path), "utf8") : undefined;
  const manifest = parseManifest(readProjectFile("package.json"));
  const requiredManifestFields = requiredManifest();
  const nameSetting = `"name": "${workerName(folder)}"`;
  const files = new Map([
    ["wrangler.jsonc", readTemplate("wrangler.jsonc").replace(/"name": "[^"]*"/, nameSetting)],
    ...["src/index.ts", "dev.mjs"].map((path) => [path, readTemplate(path)] as const),
  ]);

  const conflicts = [
    ...[...files].filter(([path, text]) => (readProjectFile(path) ?? text) !== text).map(([path]) => path),
    ...["wrangler.toml", "wrangler.json"].filter((path) => readProjectFile(path) !== undefined),
    ...Object.entries(requiredManifestFields.scripts ?? {})
      .filter(([name, script]) => (manifest.scripts?.[name] ?? script) !== script)
      .map(([name]) => `"${name}" script in package.json`),
  ];
  if (conflicts.length > 0)
    throw usageError(
      `Nothing was written because this directory already has its own ${conflicts.join(", ")}. Use an empty directory.`,
    );

  files.set(
    "package.json",
    `${JSON.stringify(addToManifest(manifest, requiredManifestFields), undefined, 2)}\n`,
  );
  files.set(
    ".gitignore",
    appendMissingLines(readProjectFile(".gitignore") ?? "", readTemplate(".gitignore", "__dot__gitignore")),
  );
  // An existing example isn't a conflict, because nothing loads it and its comments differ between releases.
  files.set(".dev.vars.example", readProjectFile(".dev.vars.example") ?? readTemplate(".dev.vars.example"));
  files.set(".dev.vars", readProjectFile(".dev.vars") ?? createDevVars());
  return new Map([...files].filter(([path, text]) => readProjectFile(path) !== text));
}

/**
 * Reads the installed package's copy of an `apps/worker` file. When the CLI runs from source, reads the original file
 * instead.
 *
 * @param packagedName - The file's name in the package.
 */
function readTemplate(path: string, packagedName = path): string {
  const candidatePaths = [`./template/${packagedName}`, `../../apps/worker/${path}`];
  const files = candidatePaths.map((relativePath) => new URL(relativePath, import.meta.url));
  const file = files.find((candidate) => existsSync(candidate));
  if (!file) throw new Error(`The holdfast package is missing template/${packagedName}. Reinstall it.`);
  return readFileSync(file, "utf8");
}

/**
 * Returns what the user's package.json needs. The Worker's own scripts aren't copied, because they work only in this
 * repository.
 */
function requiredManifest(): Manifest {
  const { dependencies, devDependencies } = JSON.parse(readTemplate("package.json"));
  const { holdfast: _, ...libraries } = dependencies;
  return {
    scripts: { deploy: "wrangler deploy", dev: "node dev.mjs" },
    dependencies: libraries,
    devDependencies: { wrangler: devDependencies.wrangler },
  };
}

/**
 * Parses the user's package.json, which must already list holdfast. The template can't add that dependency, because
 * only the user knows where it was installed from.
 */
function parseManifest(text = "{}"): Manifest {
  let manifest: Manifest | null;
  try {
    manifest = JSON.parse(text.replace(/^\uFEFF/, ""));
  } catch {
    throw usageError("package.json in this directory is not valid JSON.");
  }
  if (!manifest?.dependencies?.holdfast && !manifest?.devDependencies?.holdfast)
    throw usageError("Install the holdfast package in this directory first. The Worker imports it.");
  return manifest;
}

/** Preserves the user's dependency versions. */
function addToManifest(manifest: Manifest, requiredManifestFields: Manifest): object {
  const existingDependencies = { ...manifest.dependencies, ...manifest.devDependencies };
  const pickMissingDependencies = (section: ManifestSection) =>
    Object.fromEntries(Object.entries(section ?? {}).filter(([name]) => !existingDependencies[name]));
  return {
    private: true,
    ...manifest,
    scripts: { ...manifest.scripts, ...requiredManifestFields.scripts },
    dependencies: {
      ...manifest.dependencies,
      ...pickMissingDependencies(requiredManifestFields.dependencies),
    },
    devDependencies: {
      ...manifest.devDependencies,
      ...pickMissingDependencies(requiredManifestFields.devDependencies),
    },
  };
}

function appendMissingLines(text: string, lines: string): string {
  const existingLines = text.split(/\r?\n/);
  const missingLines = lines.split("\n").filter((line) => line !== "" && !existingLines.includes(line));
  if (missingLines.length === 0) return text;
  return `${text}${text === "" || text.endsWith("\n") ? "" : "\n"}${missingLines.join("\n")}\n`;
}

/** Cloudflare accepts 1 to 63 characters from a-z, 0-9, and -, with no leading or trailing hyphen. */
function workerName(folder: string): string {
  const name = basename(folder)
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-");
  return name.slice(0, 63).replaceAll(/^-|-$/g, "") || "locks";
}

function createDevVars(): string {
  const apiKeyLine = `HOLDFAST_API_KEY=${randomBytes(24).toString("base64url")}`;
  return `${readTemplate(".dev.vars.example").replace(/^HOLDFAST_API_KEY=$/m, apiKeyLine)}
# For the command line: holdfast keys list --connection .dev.vars
HOLDFAST_URL=http://localhost:8787
`;
}
