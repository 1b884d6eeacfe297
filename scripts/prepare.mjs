// The `prepare` script. Builds the package after `pnpm install`, before `npm pack`, and on installs from Git, where
// only Node and npm may be available.
import { install } from "./workspace.mjs";

// Our scripts set this variable when they install the workspace or pack an existing build.
if (process.env.HOLDFAST_BUILD !== "later") {
  await install("build");
  console.error("Building the package and its types");
  // Node won't run TypeScript under `node_modules`, where some package managers build a Git install.
  const { register } = await import("tsx/esm/api");
  register();
  await import("./package/build.ts");
}
