// Adds the tools in toolchain/package.json to the root package. Their versions are in the catalog, so one update
// changes both packages.
// `publicHoistPattern` cannot replace this: `pnpm --filter <package> add` removes the commands of hoisted tools.

const { devDependencies, optionalDependencies } = require("./toolchain/package.json");

function addTools(manifest) {
  // Require Node 24 so that a build-only install, which targets Node 20, skips the Node binaries. `--prod` alone wouldn't.
  if (manifest.name in optionalDependencies) return { ...manifest, engines: { node: ">=24" } };
  if (manifest.name !== "holdfast") return manifest;
  return {
    ...manifest,
    devDependencies: { ...devDependencies, ...manifest.devDependencies },
    optionalDependencies,
  };
}

// For a project that takes Holdfast from git, pnpm runs `pnpm install` here as the script "pnpm-install". That must install
// nothing, since the script `prepare` then installs what the build needs.
exports.hooks =
  process.env.npm_lifecycle_event === "pnpm-install"
    ? { updateConfig: (config) => ({ ...config, filter: ["."], lockfile: false }) }
    : { readPackage: addTools };
