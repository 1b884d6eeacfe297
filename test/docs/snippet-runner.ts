import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll } from "vitest";
import { startLocalServer } from "../../packages/dev/gateway/engine/start-local-server.ts";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { userEnvironment } from "../support/install-package.ts";
import { startWorker } from "../support/start-built-worker.ts";
import type { Block } from "./markdown-code-blocks.ts";

const TOKEN = "local-token";
const TIMEOUT_MS = 30_000;
/** Preserves exported variables between blocks, as a reader's shell would. */
const SHARED_SHELL_SCRIPT = 'touch exports; . ./exports; . "$0"; export -p > exports';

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

  return {
    execute,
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
    run: (snippet: Block, folder: string): Promise<string> =>
      snippet.language === "sh"
        ? execute(
            "bash",
            ["-euo", "pipefail", "-c", SHARED_SHELL_SCRIPT, join(folder, snippetFileName(snippet))],
            folder,
          )
        : execute(process.execPath, ["--no-warnings", join(folder, snippetFileName(snippet))], folder),
  };
}

export function snippetFileName({ document, line, language }: Block): string {
  return `${document.replaceAll("/", "-")}-${line}.${language === "js" ? "mjs" : language}`;
}
