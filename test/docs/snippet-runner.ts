import { execFile } from "node:child_process";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll } from "vitest";
import { startLocalServer } from "../../packages/dev/gateway/engine/start-local-server.ts";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { avoidOccurrenceChange } from "../support/avoid-occurrence-change.ts";
import { userEnvironment } from "../support/install-package.ts";
import { startWorker } from "../support/start-built-worker.ts";
import type { Block } from "./markdown-code-blocks.ts";

const TOKEN = "local-token";
const TIMEOUT_MS = 30_000;
/** Preserves exported variables between blocks, as a reader's shell would. */
const SHARED_SHELL_SCRIPT = 'touch exports; . ./exports; . "$0"; export -p > exports';
const CRON_EXPRESSION_PATTERN = / \* \*/;

/** Starts the gateway, lock service, and Redis server that the docs assume, once per test file. */
export function useSnippetRunner() {
  const stack = new AsyncDisposableStack();
  /** Maps documented ports, which may be in use on this machine, to the test servers. */
  const hosts: Record<string, string> = {};
  let gateway: Gateway;

  beforeAll(async () => {
    gateway = await startGateway({ port: 0, tokens: TOKEN });
    stack.defer(() => gateway.close());
    const worker = await startWorker({
      UPSTASH_REDIS_REST_URL: gateway.url,
      UPSTASH_REDIS_REST_TOKEN: TOKEN,
      HOLDFAST_API_KEY: TOKEN,
    });
    stack.defer(() => worker.stop());
    const redis = await startLocalServer();
    stack.defer(() => redis.stop());
    hosts[8079] = new URL(gateway.url).host;
    hosts[8787] = new URL(worker.url).host;
    hosts[6379] = new URL(redis.url).host;
  }, 90_000);
  afterAll(() => stack.disposeAsync());

  const variables = () => ({ UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });

  /** Runs a program as a reader would. @returns its output. @throws Error with its output if it fails. */
  async function execute(file: string, args: readonly string[], cwd: string): Promise<string> {
    const env = {
      ...userEnvironment(),
      PATH: `${join(cwd, "node_modules/.bin")}:${process.env.PATH}`,
      NO_COLOR: "1",
      ...variables(),
    };
    const execution = promisify(execFile)(file, args, { cwd, env, timeout: TIMEOUT_MS });
    const { stdout, stderr } = await execution.catch(({ killed, code, stdout, stderr }) => {
      const reason = killed ? `did not end within ${TIMEOUT_MS / 1000} s` : `ended with ${code}`;
      throw new Error(`${reason}\n${stdout}${stderr}`);
    });
    return stdout + stderr;
  }

  async function run(snippet: Block, folder: string): Promise<string> {
    if (CRON_EXPRESSION_PATTERN.test(snippet.code)) await avoidOccurrenceChange();
    const file = join(folder, snippetFileName(snippet));
    return snippet.language === "sh"
      ? execute("bash", ["-euo", "pipefail", "-c", SHARED_SHELL_SCRIPT, file], folder)
      : execute(process.execPath, ["--no-warnings", file], folder);
  }

  /** Clears the database and shell variables that the snippets on a page share. */
  async function startPage(folder: string): Promise<void> {
    await gateway.command("FLUSHALL");
    await rm(join(folder, "exports"), { force: true });
  }

  return {
    execute,
    run,
    startPage,
    /** Restarts a page and reruns the snippets before `snippet`, so a retry doesn't see the failed attempt's data. */
    async rewindTo(snippet: Block, snippets: readonly Block[], folder: string): Promise<void> {
      await startPage(folder);
      for (const earlier of snippets.slice(0, snippets.indexOf(snippet))) await run(earlier, folder);
    },
    /** The database's environment variables. */
    variables,
    command: (name: string) => gateway.command(name),
    /** Returns the file contents for a snippet. */
    textOf({ language, line, code }: Block): string {
      // Pad with blank lines so error line numbers match the document.
      const padding = language === "sh" ? "" : "\n".repeat(line - 1);
      const codeWithKey = code.replaceAll("<your key>", TOKEN);
      return (
        padding +
        codeWithKey.replaceAll(/\b(?:127\.0\.0\.1|localhost):(\d+)\b/g, (host, port) => hosts[port] ?? host)
      );
    },
  };
}

export function snippetFileName({ document, line, language }: Block): string {
  return `${document.replaceAll("/", "-")}-${line}.${language === "js" ? "mjs" : language}`;
}
