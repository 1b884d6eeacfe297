import type { Project } from "./consumer-projects.ts";

/** Bundlers and frameworks, at the versions we test. */
export const BUNDLERS = ["esbuild@0.28.2", "next@16.4.6", "react@19", "react-dom@19", "vite@8.3.8"];

/** Imports every browser entry point, and uses each so the bundler keeps it. */
const PAGE_SOURCE = `
import { createLocks, HoldfastError, restStore } from "holdfast";
import { createClient } from "holdfast/client";
import { createCron } from "holdfast/cron";
import { createMutexes } from "holdfast/mutex";
import { createLockManager } from "holdfast/web-locks";
globalThis.used = [createLocks, HoldfastError, restStore, createClient, createCron, createMutexes, createLockManager];
`;

const LOCK_ROUTE_SOURCE = `
import { createLocks, restStore } from "holdfast";
const store = restStore({ url: process.env.UPSTASH_REDIS_REST_URL, token: process.env.UPSTASH_REDIS_REST_TOKEN });
export const GET = () =>
  createLocks({ store }).request("bundled", (lease) => Response.json({ fence: lease.fence }));
`;

export const BUNDLED_FILES: Readonly<Record<string, string | object>> = {
  // No `type` field, because Next with webpack can't load its own edge route files in an ESM package.
  "package.json": { private: true },
  "page.js": PAGE_SOURCE,
  "index.html": '<script type="module" src="./page.js"></script>',
  "next.config.mjs":
    "export default { outputFileTracingRoot: import.meta.dirname, turbopack: { root: import.meta.dirname } };",
  "app/layout.jsx": "export default ({ children }) => <html><body>{children}</body></html>;",
  // Rendered at build time, where a relative URL has no base.
  "app/page.jsx": `"use client";
import { createClient } from "holdfast/client";
import { LocksProvider, useLock } from "holdfast/react";
import { useState } from "react";
function State() {
  return <p>{useLock("bundled").state}</p>;
}
export default function Page() {
  const [client] = useState(() => createClient({ url: "/locks", getToken: () => "t" }));
  return <LocksProvider client={client}><State /></LocksProvider>;
}`,
  "app/edge/route.js": `export const runtime = "edge";\n${LOCK_ROUTE_SOURCE}`,
  "app/node/route.js": `export const dynamic = "force-dynamic";\n${LOCK_ROUTE_SOURCE}`,
};

/** Runs a program with the current Node, because npm's may be too old for the bundlers. */
const runWithNode =
  (program: string, ...args: string[]) =>
  (project: Project) =>
    runWithoutWarnings(project, process.execPath, `node_modules/.bin/${program}`, ...args);

const esbuild = (platform: string) => (project: Project) => {
  const outputFlags = ["--format=esm", `--platform=${platform}`, "--outfile=out/page.js"];
  return runWithoutWarnings(project, "node_modules/.bin/esbuild", "page.js", "--bundle", ...outputFlags);
};

/** Treats warnings as failures, because users would see them on every build. */
async function runWithoutWarnings(project: Project, ...command: [string, ...string[]]): Promise<void> {
  const output = await project.run(...command);
  if (/\bwarn(ing)?\b/i.test(output)) throw new Error(`${command.join(" ")} warned:\n${output}`);
}

/** Each case bundles the same files. */
export const bundlerCases: Readonly<Record<string, (project: Project) => Promise<void>>> = {
  "esbuild for browsers": esbuild("browser"),
  "esbuild for any platform": esbuild("neutral"),
  vite: runWithNode("vite", "build", "--outDir", "out/vite"),
  "Next with webpack": runWithNode("next", "build", "--webpack"),
  "Next with Turbopack": runWithNode("next", "build"),
};
