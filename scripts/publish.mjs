// `node scripts/publish.mjs v1.2.0 https://github.com/OWNER/NAME` publishes the package from a tagged commit; further
// arguments, such as `--dry-run` or `--otp=123456`, go to `npm publish`. The release workflow runs it, and the tests do with
// a registry on this machine. JavaScript, since it runs before anything is built.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv, env, exit } from "node:process";
import { fileURLToPath } from "node:url";
import { withAbsoluteLinks, withInstallFromNpm } from "./package/published-pages.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const manifest = JSON.parse(read("package.json"));
const USAGE = `Run: node scripts/publish.mjs v${manifest.version} https://github.com/OWNER/NAME`;
const [tag = "", address = "", ...forNpm] = argv.slice(2);

// The script `prepublishOnly`. A version cannot be published again, so one with dead links would stay on npm.
if (tag === "--check") {
  if (!manifest.repository) refuse("npm needs the address of the repository for the links in the README.");
  exit();
}

// People copy the address from the browser or from `git remote -v`.
const repository = address.replace(/(\.git)?\/*$/, "");
if (tag !== `v${manifest.version}`)
  refuse(`The tag is ${tag || "missing"}, but package.json has version ${manifest.version}.`);
if (!/^https:\/\/[\w.-]+\/[\w.-]+\/[\w.-]+$/.test(repository))
  refuse("The second argument must be the https address of the repository, for the links on npm.");

// Whoever publishes a fork publishes its own links.
const links = {
  homepage: `${repository}#readme`,
  repository: { type: "git", url: `git+${repository}.git` },
  bugs: { url: `${repository}/issues` },
};
/** The files that differ on npm. They are restored afterwards. */
const published = {
  "package.json": `${JSON.stringify({ ...manifest, ...links }, null, 2)}\n`,
  "README.md": withAbsoluteLinks(withInstallFromNpm(read("README.md")), repository, tag),
  "docs/start/install.md": withInstallFromNpm(read("docs/start/install.md")),
};
const originals = Object.fromEntries(Object.keys(published).map((file) => [file, read(file)]));
// Ctrl-C, as at the prompt for a one-time password, ends npm. This process stays to restore the files.
process.on("SIGINT", () => {});
try {
  write(published);
  process.exitCode = publish();
} finally {
  write(originals);
}

function publish() {
  // `npm install holdfast` must not bring a prerelease, so npm refuses one without another tag.
  const channel = /^[\d.]+-/.test(manifest.version) ? ["--tag", "next"] : [];
  // A provenance needs the identity of the workflow, which other machines do not have.
  const signed = env.ACTIONS_ID_TOKEN_REQUEST_URL ? ["--provenance"] : [];
  // Without scripts, npm would publish the package without building it.
  const args = ["publish", "--access", "public", "--ignore-scripts=false", ...channel, ...signed, ...forNpm];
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
function refuse(reason) {
  console.error(`${reason} Nothing was published.\n${USAGE}`);
  exit(1);
}
