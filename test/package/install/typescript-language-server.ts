import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, realpathSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { createMessageConnection } from "vscode-jsonrpc/node";

/** Starts the project's TypeScript language server, as an editor would. */
export async function startEditor(project: string) {
  const root = realpathSync(project);
  const server = spawn("node_modules/.bin/tsc", ["--lsp", "--stdio"], {
    cwd: root,
    stdio: ["pipe", "pipe", "ignore"],
  });
  const exited = once(server, "close");
  const connection = createMessageConnection(server.stdout, server.stdin);
  // The server requests settings and waits for a response.
  connection.onRequest(() => null);
  connection.listen();
  await connection.sendRequest("initialize", {
    processId: null,
    rootUri: `${pathToFileURL(root)}`,
    capabilities: {},
  });
  await connection.sendNotification("initialized", {});
  return {
    /** Returns the file that "go to definition" opens for the first occurrence of `code` in `file`. */
    async definitionOf(code: string, file: string): Promise<string> {
      const text = readFileSync(join(root, file), "utf8");
      const textDocument = {
        uri: `${pathToFileURL(join(root, file))}`,
        languageId: "typescript",
        version: 1,
        text,
      };
      await connection.sendNotification("textDocument/didOpen", { textDocument });
      const lines = text.slice(0, text.indexOf(code)).split("\n");
      const position = { line: lines.length - 1, character: lines.at(-1)?.length };
      const [{ uri }] = await connection.sendRequest<[{ uri: string }]>("textDocument/definition", {
        textDocument,
        position,
      });
      return relative(root, fileURLToPath(uri));
    },
    async [Symbol.asyncDispose]() {
      connection.dispose();
      server.stdin.end();
      await exited;
    },
  };
}
