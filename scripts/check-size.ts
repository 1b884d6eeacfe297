import { globSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { bundledSize } from "./bundle.ts";

// `npm run check:size`: what imports of the package add to an app, minified and gzipped.

/** Ceilings, which do not follow what an import takes. A change that would pass one takes something else out. */
const CEILINGS = {
  '{ isFirst } from "holdfast/first"': 16_000,
  '{ createLocks } from "holdfast"': 62_000,
  '{ createOnce } from "holdfast/once"': 65_000,
  '{ cloudflareCron } from "holdfast/cron/platforms"': 90_000,
  '{ createClient } from "holdfast/client"': 41_000,
};
const MAX_DASHBOARD_BYTES = 80_000;
const PAGE = "docs/concepts/costs.md";
/** The page states this tolerance. It spares a small change an edit of the page. */
const PAGE_TOLERANCE = 0.05;

function check(what: string, size: number, max: number): void {
  console.log(`${size > max ? "FAILED" : "ok"}: ${what}: ${size} bytes of ${max}`);
  if (size > max) process.exitCode = 1;
}

/** Compares the table of sizes in the manual with what its imports take. */
async function checkPage(): Promise<void> {
  const page = readFileSync(new URL(`../${PAGE}`, import.meta.url), "utf8");
  const imports = [...page.matchAll(/^\| `(\w+)` \| `([\w/-]+)` \| (\d+) kB \|$/gm)].map(
    ([, name, entry, kB]) => ({ what: name, program: `export { ${name} } from "${entry}";`, kB }),
  );
  const together = {
    what: "all together",
    program: imports.map(({ program }) => program).join(""),
    kB: /^\| [^|]+ \| \| (\d+) kB \|$/m.exec(page)?.[1],
  };
  const rows = [...imports, together];
  if (together.kB === undefined || rows.length !== page.match(/kB \|$/gm)?.length)
    throw new Error(
      `${PAGE}: a row of the table of sizes is missing, or has another form than this check reads.`,
    );
  for (const { what, program, kB } of rows) {
    const measured = (await bundledSize(program, import.meta.filename)) / 1000;
    const isTrue = Math.abs(Number(kB) - measured) <= measured * PAGE_TOLERANCE;
    console.log(
      `${isTrue ? "ok" : "FAILED"}: ${PAGE}: ${what}: says ${kB} kB, takes ${Math.round(measured)} kB`,
    );
    if (!isTrue) process.exitCode = 1;
  }
}

await checkPage();
for (const [what, max] of Object.entries(CEILINGS))
  check(what, await bundledSize(`export ${what};`, import.meta.filename), max);
for (const file of globSync(new URL("../dist/site/assets/dashboard-*.js", import.meta.url).pathname))
  check("the dashboard's script", gzipSync(readFileSync(file)).length, MAX_DASHBOARD_BYTES);
