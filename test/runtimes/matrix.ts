import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { chromiumPath } from "../../scripts/system-packages.ts";
import { startChromium } from "../support/chromium.ts";
import { type Serving, serve } from "../support/serve.ts";
import { deployedCompatibility } from "../support/worker.ts";
import { startWorkerd, workerdVersion } from "../support/workerd.ts";
import type { App } from "./app.ts";
import type { RunByName } from "./hosts/global.ts";
import { npmNodeFile } from "./npm-node.ts";
import { upstash } from "./scenarios/acquire.ts";
import { AWAIT_USING, scenarios } from "./scenarios/index.ts";
import type { Report, Setting } from "./scenarios/scenario.ts";
import { tcpScenarios } from "./scenarios/tcp.ts";

const LINES_KEPT = 10;

/**
 * Runs a script that prints one JSON line per scenario (and optionally its runtime version), then exits on its own.
 *
 * @returns the printed version.
 * @throws Error with the script's error output if it fails.
 */
async function runProgram(
  [file = "", ...args]: readonly string[],
  { app, report, signal }: Stage,
): Promise<string> {
  const child = spawn(file, args, {
    cwd: app.folder,
    stdio: ["ignore", "pipe", "pipe"],
    // Don't inherit environment variables, which could mask missing settings.
    env: { PATH: process.env.PATH ?? "", HOME: app.folder, TMPDIR: app.folder, NO_COLOR: "1" },
    signal,
    killSignal: "SIGKILL",
  });
  let version = "";
  const complaints: string[] = [];
  createInterface({ input: child.stderr }).on("line", (line) => {
    complaints.push(line);
    if (complaints.length > LINES_KEPT) complaints.shift();
  });
  createInterface({ input: child.stdout }).on("line", (line) => {
    if (!line.startsWith("{")) return complaints.push(line);
    const said = JSON.parse(line);
    if (typeof said.version === "string") version = said.version;
    else report(said);
  });
  const [code, killedBy] = await once(child, "close");
  if (code !== 0) throw new Error([`ended with ${code ?? killedBy}`, ...complaints].join("\n"));
  return version;
}

export interface Column {
  readonly name: string;
  /** Unsupported scenarios, with reasons. The test fails if one of them works. */
  readonly lacks: Readonly<Record<string, string>>;
  /** Why the runtime cannot run on this machine; undefined if it can. */
  missing(): string | undefined;
  /**
   * Runs the scenarios.
   *
   * @returns the runtime's version.
   */
  run(stage: Stage): Promise<string>;
}

/** Marks every TCP scenario as unsupported. */
export const withoutTcp = (reason: string): Readonly<Record<string, string>> =>
  Object.fromEntries(tcpScenarios.map(({ name }) => [name, reason]));

/** The inputs for testing one runtime. */
export interface Stage {
  readonly app: App;
  readonly setting: Setting;
  /** The browser page's URL. Its origin differs from the gateway's and the worker's. */
  readonly pageUrl: string;
  readonly report: (report: Report) => void;
  readonly signal: AbortSignal;
}

/** Another major version of Node, installed from npm. */
export function npmNode(major: number): Column {
  const file = npmNodeFile(major);
  return {
    name: `Node ${major}`,
    lacks: { [AWAIT_USING]: "Node supports the syntax since version 24; compilers translate it" },
    missing: missing(file),
    run: (stage) => runProgram([file, stage.app.program, JSON.stringify(stage.setting)], stage),
  };
}

/** The Node version that runs the tests: 24, also from npm. */
export const ownNode: Column = {
  name: `Node ${process.versions.node.split(".")[0]}`,
  lacks: {},
  missing: () => undefined,
  run: (stage) => runProgram([process.execPath, stage.app.program, JSON.stringify(stage.setting)], stage),
};

/** Locates the real executable so it can be killed. The `.bin` wrapper would spawn it as a child process. */
const binary = (path: string): string => fileURLToPath(new URL(`./node_modules/${path}`, import.meta.url));

const missing = (file: string) => () => (existsSync(file) ? undefined : `npm has not brought ${file}`);

/** Scenarios whose clients read environment variables. Holdfast itself needs only network access. */
const READS_VARIABLES = [upstash, ...tcpScenarios].map(({ name }) => name);

export const denoFile = binary("deno/deno");
export const bunFile = binary("bun/bin/bun.exe");

export const deno: Column = {
  name: "Deno",
  lacks: {},
  missing: missing(denoFile),
  async run(stage) {
    const others = scenarios.map(({ name }) => name).filter((name) => !READS_VARIABLES.includes(name));
    await runDeno(stage, [], others);
    return runDeno(stage, ["--allow-env"], READS_VARIABLES);
  },
};

function runDeno(stage: Stage, rights: readonly string[], names: readonly string[]): Promise<string> {
  const given = ["--no-prompt", "--allow-net=127.0.0.1", ...rights];
  const offline = ["--cached-only", "--node-modules-dir=manual"];
  const { program } = stage.app;
  return runProgram(
    [denoFile, "run", ...given, ...offline, program, JSON.stringify(stage.setting), JSON.stringify(names)],
    stage,
  );
}

export const bun: Column = {
  name: "Bun",
  lacks: {},
  missing: missing(bunFile),
  run: (stage) => runProgram([bunFile, "run", stage.app.program, JSON.stringify(stage.setting)], stage),
};

const HOST = fileURLToPath(new URL("./hosts/edge-vm.ts", import.meta.url));

export const edgeVm: Column = {
  name: "edge-runtime",
  lacks: withoutTcp("edge functions have no TCP"),
  missing: () => undefined,
  async run(stage) {
    await runProgram([process.execPath, HOST, stage.app.script, JSON.stringify(stage.setting)], stage);
    return createRequire(import.meta.url)("@edge-runtime/vm/package.json").version;
  },
};

const PAGE =
  '<!doctype html><title>Holdfast</title><link rel="icon" href="data:,"><script type="module" src="/global.js"></script>';

export function servePage(folder: string): Promise<Serving> {
  return serve(async (request, response) => {
    const file = basename(new URL(request.url ?? "/", "http://page").pathname);
    if (file === "") return response.writeHead(200, { "content-type": "text/html" }).end(PAGE);
    const code = await readFile(join(folder, file)).catch(() => undefined);
    if (code) response.writeHead(200, { "content-type": "text/javascript" }).end(code);
    else response.writeHead(404).end();
  });
}

export const chromium: Column = {
  name: "Chromium",
  lacks: withoutTcp("pages have no TCP"),
  missing: () => (chromiumPath() === null ? "Chromium is not installed" : undefined),
  async run({ setting, pageUrl, report, signal }) {
    const browser = await startChromium();
    const end = () => void browser.close();
    signal.addEventListener("abort", end, { once: true });
    const complaints: string[] = [];
    try {
      const page = await browser.newPage();
      page.on("pageerror", (error) => complaints.push(String(error)));
      page.on("console", (message) => complaints.push(message.text()));
      await page.goto(pageUrl);
      await page.waitForFunction(() => "runByName" in globalThis);
      for (const { name } of scenarios) {
        const result = await page.evaluate(
          ({ name, setting }) => (globalThis as unknown as { runByName: RunByName }).runByName(name, setting),
          { name, setting },
        );
        if (result) report(result);
      }
      return browser.version();
    } catch (error) {
      throw new Error([String(error), ...complaints.slice(-10)].join("\n"));
    } finally {
      signal.removeEventListener("abort", end);
      await browser.close();
    }
  },
};

export const workerd: Column = {
  name: "workerd",
  lacks: withoutTcp("Workers reach Redis over HTTP"),
  missing: () => undefined,
  async run({ app, setting, report, signal }) {
    const worker = await startWorkerd({
      name: "scenarios",
      modules: app.worker,
      compatibility: await deployedCompatibility(),
    });
    try {
      for (const { name } of scenarios) {
        const body = JSON.stringify({ scenario: name, setting });
        const response = await fetch(worker.url, { method: "POST", body, signal });
        if (!response.ok) throw new Error(`${name}: HTTP ${response.status} ${await response.text()}`);
        report((await response.json()) as Report);
      }
    } finally {
      await worker.stop();
    }
    return workerdVersion();
  },
};
