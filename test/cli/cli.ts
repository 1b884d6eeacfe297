import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { afterEach, beforeAll, expect, vi } from "vitest";
import type { Gateway } from "../../packages/dev/gateway/index.ts";
import { TOKEN } from "../support/fixture.ts";

const PACKAGES = join(import.meta.dirname, "../../packages");
export const WAIT_OPTIONS = { timeout: 15_000, interval: 20 };

export interface StartOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** Wraps the command, for example to run it in a terminal. */
  readonly wrapCommand?: (command: readonly string[]) => readonly string[];
}

/**
 * Builds the CLI from source and runs it in child processes, with `gateway()` configured in their environment. Kills
 * leftover processes after each test.
 */
export function setupCli(gateway?: () => Gateway) {
  let folder = "";
  const running: ChildProcess[] = [];
  beforeAll(async () => {
    folder = await build();
    return () => rm(folder, { recursive: true, force: true });
  });
  afterEach(() => {
    for (const child of running.splice(0)) child.kill("SIGKILL");
  });

  const start = (
    args: readonly string[],
    { env = {}, wrapCommand = (command) => command }: StartOptions = {},
  ) => {
    const [file = "", ...commandArgs] = wrapCommand([process.execPath, join(folder, "cli.js"), ...args]);
    const child = spawn(file, commandArgs, {
      env: {
        PATH: process.env.PATH ?? "",
        // Compiling the bundle takes much of a short command's time.
        NODE_COMPILE_CACHE: join(folder, "compiled"),
        ...(gateway && { UPSTASH_REDIS_REST_URL: gateway().url, UPSTASH_REDIS_REST_TOKEN: TOKEN }),
        ...env,
      },
      stdio: ["pipe", "pipe", "pipe"],
    });
    running.push(child);
    return captureProcess(child);
  };
  return {
    start,
    run: (args: readonly string[], options?: StartOptions) => start(args, options).ended,
    /** Returns a writable file path. */
    file: (name: string) => join(folder, name),
  };
}

/** A running CLI and its child processes. */
export type CliProcess = ReturnType<typeof captureProcess>;

function captureProcess(child: ChildProcess) {
  let [out, err] = ["", ""];
  child.stdout?.setEncoding("utf8").on("data", (text) => {
    out += text;
  });
  child.stderr?.setEncoding("utf8").on("data", (text) => {
    err += text;
  });
  const ended = once(child, "close").then(([code, signal]) => ({ code, signal, out, err }));
  return {
    child,
    pid: child.pid ?? 0,
    out: () => out,
    err: () => err,
    /** Waits until stdout contains `text`. */
    waitForOutput: (text: string | RegExp) =>
      vi.waitFor(() => {
        if (typeof text === "string") expect(out, err).toContain(text);
        else expect(out, err).toMatch(text);
      }, WAIT_OPTIONS),
    ended,
  };
}

/** Bundles the CLI's sources, so no prior build is needed. */
async function build(): Promise<string> {
  // This folder resolves the same libraries as the built package. It's as deep as `serve/`, so the relative path to the
  // dashboard works.
  const folder = await mkdtemp(join(PACKAGES, "../scripts/node_modules/.test-"));
  await using bundle = await rolldown({
    input: join(PACKAGES, "cli/cli.ts"),
    platform: "node",
    logLevel: "silent",
    resolve: { mainFields: ["module", "main"] },
  });
  // As in the package, `serve` gets its own chunk. Bundling it with the rest would double the startup time.
  await bundle.write({ dir: folder, format: "esm" });
  // `serve` starts the embedded engine from a sibling file. Node can run the source directly.
  const engine = join(PACKAGES, "dev/gateway/engine/embedded-process.ts");
  await writeFile(join(folder, "embedded-process.js"), `import ${JSON.stringify(engine)};\n`);
  return folder;
}
