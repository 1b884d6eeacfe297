import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import { installedPath, installPackage, userEnvironment } from "../support/installed.ts";
import { blocksOf } from "./markdown.ts";

// Follows the guide as printed, with the packed package under `wrangler dev`. snippets.test.ts checks its types.

const PAGE = "docs/guides/durable-object.md";
const blocks = blocksOf("app", PAGE, await readFile(new URL(`../../${PAGE}`, import.meta.url), "utf8"));
const shown = (path: string) => blocks.find(({ note }) => note === `first/${path}`)?.code ?? "";

/** What a reader's `wrangler.toml` has before. */
const OWN_TOML = 'name = "shop"\nmain = "src/index.ts"\ncompatibility_date = "2026-11-02"\n';
/** Wrangler then asks no server for anything. */
const OFFLINE = {
  WRANGLER_SEND_METRICS: "false",
  WRANGLER_WRITE_LOGS: "false",
  WRANGLER_HIDE_BANNER: "true",
  CLOUDFLARE_CF_FETCH_ENABLED: "false",
};
const PATIENCE = { timeout: 50_000 };

it.each([
  ["wrangler.jsonc", shown("wrangler.jsonc")],
  ["wrangler.toml", OWN_TOML + shown("holdfast.toml")],
])("with %s, the cron and the webhook run once", { timeout: 120_000 }, async (file, configuration) => {
  const folder = await realpath(await mkdtemp(join(tmpdir(), "holdfast-guide-")));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  await installPackage(folder);
  await mkdir(join(folder, "src"));
  await writeFile(join(folder, "src/index.ts"), shown("src/index.ts"));
  await writeFile(join(folder, file), configuration);
  const { host, log } = await startWranglerDev(folder);

  const commands = shown("deliver.sh").replaceAll("localhost:8787", host);
  const deliver = async () => (await promisify(execFile)("sh", ["-ec", commands])).stdout;
  expect([await deliver(), await deliver()]).toEqual(["okReceived.", "okReceived."]);

  // The log keeps its order, so it is complete when it shows a later event.
  await fetch(`http://${host}`, { method: "POST", body: '{"id":"last"}' });
  await vi.waitFor(() => expect(log()).toContain('{"id":"last"}'), PATIENCE);
  expect(log().match(/sending the report|handling \S+|it has already succeeded/g)).toEqual([
    "sending the report",
    'handling {"id":"evt_1"}',
    "it has already succeeded",
    'handling {"id":"last"}',
  ]);
});

/** Runs until the test has finished. */
async function startWranglerDev(cwd: string) {
  const wrangler = join(await installedPath("wrangler"), "bin/wrangler.js");
  const args = [wrangler, "dev", "--ip", "127.0.0.1", "--port", "0", "--inspector-port", "0"];
  const env = { ...userEnvironment(), ...OFFLINE, NO_COLOR: "1" };
  const dev = spawn(process.execPath, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"], detached: true });
  const ended = once(dev, "close");
  onTestFinished(async () => {
    if (dev.pid !== undefined && dev.exitCode === null) process.kill(-dev.pid, "SIGKILL");
    await ended;
  });
  let log = "";
  for (const stream of [dev.stdout, dev.stderr])
    stream.on("data", (text) => {
      log += text;
    });
  const ready = /Ready on http:\/\/(\S+)\s/;
  await vi.waitFor(() => expect(log).toMatch(ready), PATIENCE);
  return { host: ready.exec(log)?.[1] ?? "", log: () => log };
}
