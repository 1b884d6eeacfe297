// Adds the tools in toolchain/package.json to the root package. Their versions are in the catalog, so one update
// changes both packages.
// `publicHoistPattern` cannot replace this: `pnpm --filter <package> add` removes the commands of hoisted tools.

const { devDependencies } = require("./toolchain/package.json");

function addTools(manifest) {
  if (manifest.name !== "holdfast") return manifest;
  return { ...manifest, devDependencies: { ...devDependencies, ...manifest.devDependencies } };
}

// For a project that takes Holdfast from git, pnpm runs `pnpm install` here as the script "pnpm-install". That must install
// nothing, since the script `prepare` then installs what the build needs.
exports.hooks =
  process.env.npm_lifecycle_event === "pnpm-install"
    ? { updateConfig: (config) => ({ ...config, filter: ["."], lockfile: false }) }
    : { readPackage: addTools };
