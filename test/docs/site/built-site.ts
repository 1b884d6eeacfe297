import { execFile } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { promisify } from "node:util";

export const SITE_DIR = join(import.meta.dirname, "../../../site");
export const DIST_DIR = join(SITE_DIR, "dist");
/** GitHub Pages serves a site under the repository's name. */
export const BASE_PATH = "/some-repository/";

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
};

/** Runs a Node script and rejects with its output if it fails. */
export async function runInSite(...args: string[]): Promise<void> {
  // Override Vitest's NODE_ENV, which would produce a development build of Vue.
  const env = { ...process.env, NODE_ENV: "production", SITE_PATH: BASE_PATH };
  await promisify(execFile)(process.execPath, args, { cwd: SITE_DIR, env, maxBuffer: 2 ** 26 }).catch(
    ({ stdout, stderr }) => {
      throw new Error(`${args.join(" ")} failed:\n${stdout.slice(-3000)}${stderr}`);
    },
  );
}

/** Resolves a URL path to a built file, if one exists. */
export function resolveFile(path: string): string | undefined {
  const file = join(DIST_DIR, decodeURIComponent(path.replace(/\/$/, "/index.html")).slice(BASE_PATH.length));
  return path.startsWith(BASE_PATH) && existsSync(file) ? file : undefined;
}

/** Serves only the built files, like a static host. */
export async function serveSite() {
  const server = createServer((request, response) => {
    const file = resolveFile(new URL(request.url ?? "", "http://site").pathname);
    if (!file) return void response.writeHead(404).end();
    response
      .writeHead(200, { "content-type": CONTENT_TYPES[extname(file)] ?? "text/plain" })
      .end(readFileSync(file));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${BASE_PATH}`,
    close: () => server.close(),
  };
}
