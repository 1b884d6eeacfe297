import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { copyFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { vi } from "vitest";
import { blocksOf } from "../../docs/markdown-code-blocks.ts";
import { serve } from "../../support/http-server.ts";
import { installedPath } from "../../support/install-package.ts";
import type { Project } from "./consumer-projects.ts";

// Helpers shared by the Deno, Supabase, and Netlify docs tests.

/** The folder containing the `deno` executable. */
export const DENO_FOLDER = await installedPath("deno");

/** Returns the files shown on a platform's docs page, keyed by the path in each one's comment. */
export function filesOf(platform: string): Record<string, string> {
  const page = `docs/start/platforms/${platform}.md`;
  const blocks = blocksOf("app", page, readFileSync(page, "utf8"));
  return Object.fromEntries(blocks.map(({ note, code }) => [note, code]));
}

/** Copies the tarball into a project and runs the page's setup commands. */
export async function unpack(project: Project, file: string, commands = ""): Promise<void> {
  await copyFile(file, join(project.folder, basename(file)));
  await project.run("sh", "-ec", commands);
}

/** Starts a server that prints its URL. */
export async function startServer(project: Project, command: string, ...args: string[]) {
  // Use a separate process group, because the server may spawn Deno.
  const child = spawn(command, args, { cwd: project.folder, env: project.env, detached: true });
  const exited = once(child, "exit");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => (output += data));
  const address = () => /http:\/\/127\.0\.0\.1:\d+/.exec(output)?.[0];
  await vi.waitUntil(() => address() ?? child.exitCode !== null, { timeout: 60_000, interval: 20 });
  if (child.exitCode !== null) throw new Error(`${command} has ended: ${output}`);
  return {
    url: address() as string,
    output: () => output,
    async [Symbol.asyncDispose]() {
      if (child.pid && child.exitCode === null) process.kill(-child.pid, "SIGKILL");
      await exited;
    },
  };
}

/** Starts a mock service for the examples' application code to write to. */
export async function startBackend() {
  const state = {
    /** The bodies of accepted requests. */
    written: [] as string[],
    /** The number of upcoming requests to fail. */
    failures: 0,
    /** Awaited before each request is accepted. */
    beforeResponse: async () => {},
  };
  const server = await serve(async (request, response) => {
    const body = await text(request);
    if (state.failures > 0) {
      state.failures--;
      return response.writeHead(500).end('{"message":"it has failed"}');
    }
    await state.beforeResponse();
    state.written.push(body);
    return response.writeHead(201).end();
  });
  const reset = () => void Object.assign(state, { written: [], failures: 0, beforeResponse: async () => {} });
  return Object.assign(state, server, { reset });
}

/** Sends four concurrent requests and returns their statuses. */
export function sendConcurrently(send: () => Promise<Response>): Promise<number[]> {
  return Promise.all([1, 2, 3, 4].map(async () => (await send()).status));
}
