import { globSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { bundledSize } from "./bundle.ts";

// `npm run check -- size`: what imports of the package add to an app, minified and gzipped.

/** A twentieth above what each takes today, so that an import which pulls in too much is noticed. */
const IMPORTS = {
  '{ createMutexes } from "holdfast/mutex"': 43_000,
  '{ createLocks } from "holdfast"': 51_000,
  '{ createLocks, quorumStore, restStore } from "holdfast"': 62_000,
  '{ Lock } from "holdfast/compat/upstash-lock"': 44_000,
  '{ Redlock } from "holdfast/compat/redlock"': 53_000,
  '{ createClient } from "holdfast/client"': 35_800,
  '{ createClient } from "holdfast/client"; export * from "holdfast/react"': 39_000,
  '{ createCron } from "holdfast/cron"': 82_000,
  '{ createOnce } from "holdfast/cron"': 63_500,
  '{ createOnce } from "holdfast/once"': 60_000,
};
const MAX_DASHBOARD_BYTES = 80_000;

function check(what: string, size: number, max: number): void {
  console.log(`${size > max ? "FAILED" : "ok"}: ${what}: ${size} bytes of ${max}`);
  if (size > max) process.exitCode = 1;
}

for (const [what, max] of Object.entries(IMPORTS))
  check(what, await bundledSize(`export ${what};`, import.meta.filename, ["react"]), max);
for (const file of globSync(new URL("../dist/site/assets/dashboard-*.js", import.meta.url).pathname))
  check("the dashboard's script", gzipSync(readFileSync(file)).length, MAX_DASHBOARD_BYTES);
