// Gives the root the tools of the toolchain. Their versions are in the catalog, so that one update changes both.
// `publicHoistPattern` cannot replace this: `pnpm --filter <package> add` removes the commands of hoisted tools.

const { devDependencies, optionalDependencies } = require("./toolchain/package.json");

function addTools(manifest) {
  // An install for the build, which names Node 20, then skips it. `--prod` alone would not.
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
