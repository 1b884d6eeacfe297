import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { chromiumPath } from "../../scripts/system-packages.ts";
import { startChromium } from "../support/chromium.ts";
import { type RunningServer, serve } from "../support/http-server.ts";
import { TRUST_ENV } from "../support/loopback-certificate.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { startWorkerd, workerdVersion } from "../support/workerd.ts";
import type { App } from "./app.ts";
import { bunFile, denoFile, npmNodeFile } from "./executables.ts";
import type { RunByName } from "./hosts/global.ts";
import { upstash } from "./scenarios/acquire.ts";
import { AWAIT_USING, scenarios } from "./scenarios/index.ts";
import type { Report, ScenarioConfig } from "./scenarios/scenario.ts";
import { tcpScenarios } from "./scenarios/tcp.ts";

const MAX_ERROR_LINES = 10;

/**
 * Runs a script that prints one JSON line per scenario (and optionally its runtime version), then exits on its own.
 *
 * @returns the printed version.
 * @throws Error with the script's error output if it fails.
 */
async function runProgram(
  [file = "", ...args]: readonly string[],
  { app, report, signal }: RunContext,
): Promise<string> {
  const child = spawn(file, args, {
    cwd: app.folder,
    stdio: ["ignore", "pipe", "pipe"],
    // Don't inherit environment variables, which could mask missing settings.
    env: { PATH: process.env.PATH ?? "", HOME: app.folder, TMPDIR: app.folder, NO_COLOR: "1", ...TRUST_ENV },
    signal,
    killSignal: "SIGKILL",
  });
  let version = "";
  const errorLines: string[] = [];
  createInterface({ input: child.stderr }).on("line", (line) => {
    errorLines.push(line);
    if (errorLines.length > MAX_ERROR_LINES) errorLines.shift();
  });
  createInterface({ input: child.stdout }).on("line", (line) => {
    if (!line.startsWith("{")) return errorLines.push(line);
    const message = JSON.parse(line);
    if (typeof message.version === "string") version = message.version;
    else report(message);
  });
  const [code, killedBy] = await once(child, "close");
  if (code !== 0) throw new Error([`ended with ${code ?? killedBy}`, ...errorLines].join("\n"));
  return version;
}

export interface Runtime {
  readonly name: string;
  /** Unsupported scenarios, with reasons. The test fails if one of them works. */
  readonly unsupportedScenarios: Readonly<Record<string, string>>;
  /** Why the runtime cannot run on this machine; undefined if it can. */
  missing(): string | undefined;
  /**
   * Runs the scenarios.
   *
   * @returns the runtime's version.
   */
  run(context: RunContext): Promise<string>;
}

/** Marks every TCP scenario as unsupported. */
export const withoutTcp = (reason: string): Readonly<Record<string, string>> =>
  Object.fromEntries(tcpScenarios.map(({ name }) => [name, reason]));

/** The inputs for testing one runtime. */
export interface RunContext {
  readonly app: App;
  readonly setting: ScenarioConfig;
  /** The browser page's URL. Its origin differs from the gateway's and the worker's. */
  readonly pageUrl: string;
  readonly report: (report: Report) => void;
  readonly signal: AbortSignal;
}

/** Another major version of Node, installed from npm. */
export function npmNode(major: number): Runtime {
  const file = npmNodeFile(major);
  return {
    name: `Node ${major}`,
    unsupportedScenarios: {
      [AWAIT_USING]: "Node supports the syntax since version 24; compilers translate it",
    },
    missing: requiresFile(file),
    run: (context) => runProgram([file, context.app.program, JSON.stringify(context.setting)], context),
  };
}

/** The Node version that runs the tests. */
export const currentNode: Runtime = {
  name: `Node ${process.versions.node.split(".")[0]}`,
  unsupportedScenarios: {},
  missing: () => undefined,
  run: (context) =>
    runProgram([process.execPath, context.app.program, JSON.stringify(context.setting)], context),
};

const requiresFile = (file: string) => () => (existsSync(file) ? undefined : `npm has not brought ${file}`);

/** Scenarios whose clients read environment variables. Holdfast itself needs only network access. */
const ENV_SCENARIOS = [upstash, ...tcpScenarios].map(({ name }) => name);

export const deno: Runtime = {
  name: "Deno",
  unsupportedScenarios: {},
  missing: requiresFile(denoFile),
  async run(context) {
    const otherScenarios = scenarios.map(({ name }) => name).filter((name) => !ENV_SCENARIOS.includes(name));
    await runDeno(context, [], otherScenarios);
    return runDeno(context, ["--allow-env"], ENV_SCENARIOS);
  },
};

function runDeno(
  context: RunContext,
  permissions: readonly string[],
  names: readonly string[],
): Promise<string> {
  const permissionFlags = ["--no-prompt", "--allow-net=127.0.0.1", ...permissions];
  const offlineFlags = ["--cached-only", "--node-modules-dir=manual"];
  const { program } = context.app;
  return runProgram(
    [
      denoFile,
      "run",
      ...permissionFlags,
      ...offlineFlags,
      program,
      JSON.stringify(context.setting),
      JSON.stringify(names),
    ],
    context,
  );
}

export const bun: Runtime = {
  name: "Bun",
  unsupportedScenarios: {},
  missing: requiresFile(bunFile),
  run: (context) =>
    runProgram([bunFile, "run", context.app.program, JSON.stringify(context.setting)], context),
};

const EDGE_VM_HOST = join(import.meta.dirname, "hosts/edge-vm.ts");

export const edgeVm: Runtime = {
  name: "edge-runtime",
  unsupportedScenarios: withoutTcp("edge functions have no TCP"),
  missing: () => undefined,
  async run(context) {
    await runProgram(
      [process.execPath, EDGE_VM_HOST, context.app.script, JSON.stringify(context.setting)],
      context,
    );
    return createRequire(import.meta.url)("@edge-runtime/vm/package.json").version;
  },
};

const PAGE_HTML =
  '<!doctype html><title>Holdfast</title><link rel="icon" href="data:,"><script type="module" src="/global.js"></script>';

export function servePage(folder: string): Promise<RunningServer> {
  return serve(async (request, response) => {
    const file = basename(new URL(request.url ?? "/", "http://page").pathname);
    if (file === "") return response.writeHead(200, { "content-type": "text/html" }).end(PAGE_HTML);
    const code = await readFile(join(folder, file)).catch(() => undefined);
    if (code) response.writeHead(200, { "content-type": "text/javascript" }).end(code);
    else response.writeHead(404).end();
  });
}

export const chromium: Runtime = {
  name: "Chromium",
  unsupportedScenarios: withoutTcp("pages have no TCP"),
  missing: () => (chromiumPath() === null ? "Chromium is not installed" : undefined),
  async run({ setting, pageUrl, report, signal }) {
    const browser = await startChromium();
    const closeBrowser = () => void browser.close();
    signal.addEventListener("abort", closeBrowser, { once: true });
    const errorLines: string[] = [];
    try {
      const page = await browser.newPage({ ignoreHTTPSErrors: true });
      page.on("pageerror", (error) => errorLines.push(String(error)));
      page.on("console", (message) => errorLines.push(message.text()));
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
      throw new Error([String(error), ...errorLines.slice(-10)].join("\n"));
    } finally {
      signal.removeEventListener("abort", closeBrowser);
      await browser.close();
    }
  },
};

export const workerd: Runtime = {
  name: "workerd",
  unsupportedScenarios: withoutTcp("Workers reach Redis over HTTP"),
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
