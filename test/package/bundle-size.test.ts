import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { bundledSize } from "../../scripts/bundled-size.ts";
import { createProject } from "../docs/wrangler-project.ts";
import { installedPath } from "../support/install-package.ts";

// `npm run check:size` measures the package itself.

const WORKER = 'export { createLocks } from "holdfast"; export default {};';

it("bundledSize rejects if an import can't be resolved, instead of reporting a small size", async () => {
  const measuring = bundledSize('export { lock } from "not-installed";', import.meta.dirname);
  await expect(measuring).rejects.toThrow("not-installed");
});

it.each([true, false])(
  "bundledSize is within 1%% of Wrangler's figure with minify: %s",
  async (minify) => {
    const config = { name: "size", main: "worker.js", compatibility_date: "2026-11-02", minify };
    const project = await createProject({ "worker.js": WORKER, "wrangler.json": JSON.stringify(config) });
    const wrangler = join(await installedPath("wrangler"), "bin/wrangler.js");
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [wrangler, "deploy", "--dry-run"],
      project,
    );
    const reportedBytes = Number(/gzip: ([\d.]+) KiB/.exec(stdout)?.[1]) * 1024;
    const measuredBytes = await bundledSize(WORKER, project.cwd, { minify });
    expect(Math.abs(measuredBytes / reportedBytes - 1)).toBeLessThan(0.01);
  },
  120_000,
);
