// `node scripts/publish.mjs v1.2.0 https://github.com/OWNER/NAME` publishes the package from a tagged commit.
// Additional arguments, such as `--dry-run` or `--otp=123456`, go to `npm publish`. The release workflow runs this
// script, and tests run it against a local registry. It's JavaScript because it runs before anything is built.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv, env, exit } from "node:process";
import { fileURLToPath } from "node:url";
import { INSTALL_PAGES, withAbsoluteLinks, withInstallFromNpm } from "./package/adapt-docs-for-npm.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const manifest = JSON.parse(read("package.json"));
const USAGE = `Run: node scripts/publish.mjs v${manifest.version} https://github.com/OWNER/NAME`;
const [tag = "", repositoryArg = "", ...npmArgs] = argv.slice(2);

// The `prepublishOnly` script runs this check. A version can't be republished, so broken links would stay on npm.
if (tag === "--check") {
  if (!manifest.repository) fail("The repository URL is required for the README's links on npm.");
  exit();
}

// The URL may be copied from a browser or `git remote -v`.
const repository = repositoryArg.replace(/(\.git)?\/*$/, "");
if (tag !== `v${manifest.version}`)
  fail(`The tag is ${tag || "missing"}, but package.json has version ${manifest.version}.`);
if (!/^https:\/\/[\w.-]+\/[\w.-]+\/[\w.-]+$/.test(repository))
  fail("The second argument must be the repository's HTTPS URL, which is used for the links on npm.");

// A published fork links to its own repository.
const links = {
  homepage: `${repository}#readme`,
  repository: { type: "git", url: `git+${repository}.git` },
  bugs: { url: `${repository}/issues` },
};
/** Files that differ on npm. They're restored after publishing. */
const publishedFiles = {
  ...Object.fromEntries(INSTALL_PAGES.map((page) => [page, withInstallFromNpm(read(page))])),
  "package.json": `${JSON.stringify({ ...manifest, ...links }, null, 2)}\n`,
  "README.md": withAbsoluteLinks(withInstallFromNpm(read("README.md")), repository, tag),
};
const originals = Object.fromEntries(Object.keys(publishedFiles).map((file) => [file, read(file)]));
// Ctrl-C (at the one-time password prompt, for example) stops npm. This process must survive to restore the files.
process.on("SIGINT", () => {});
try {
  write(publishedFiles);
  process.exitCode = publish();
} finally {
  write(originals);
}

function publish() {
  // Publish a prerelease under the `next` dist-tag, so `npm install holdfast` doesn't install it. npm requires
  // prereleases to have a separate tag.
  const distTagArgs = /^[\d.]+-/.test(manifest.version) ? ["--tag", "next"] : [];
  // Provenance requires the workflow's identity, which other machines don't have.
  const provenanceArgs = env.ACTIONS_ID_TOKEN_REQUEST_URL ? ["--provenance"] : [];
  // Force lifecycle scripts on. If they were disabled, npm would publish the package without building it.
  const args = [
    "publish",
    "--access",
    "public",
    "--ignore-scripts=false",
    ...distTagArgs,
    ...provenanceArgs,
    ...npmArgs,
  ];
  return (
    spawnSync("npm", args, { cwd: ROOT, stdio: "inherit", shell: process.platform === "win32" }).status ?? 1
  );
}

/** @param {string} file */
function read(file) {
  return readFileSync(join(ROOT, file), "utf8");
}

/** @param {Record<string, string>} files */
function write(files) {
  for (const [file, text] of Object.entries(files)) writeFileSync(join(ROOT, file), text);
}

/** @param {string} reason */
function fail(reason) {
  console.error(`${reason} Nothing was published.\n${USAGE}`);
  exit(1);
}
