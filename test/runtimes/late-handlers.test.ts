import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { bundleApp } from "../support/bundle.ts";
import { TOKEN } from "../support/fixture.ts";
import { gate } from "../support/order.ts";
import { serve } from "../support/serve.ts";
import { deployedCompatibility } from "../support/worker.ts";
import { startWorkerd } from "../support/workerd.ts";
import { bunFile, denoFile } from "./columns.ts";

// `app.request()` sends nothing, so it hides what a real server does to the response of a timeout.

const sourceOf = (file: string) => fileURLToPath(new URL(`../http/${file}`, import.meta.url));

async function startProcess(stack: AsyncDisposableStack, file: string, ...args: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "holdfast-late-"));
  stack.defer(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "server.mjs"), await bundleApp(sourceOf("late-server.ts"), "node"));
  const child = spawn(file, [...args, "server.mjs"], { cwd: folder, stdio: ["ignore", "pipe", "inherit"] });
  const closed = once(child, "close");
  stack.defer(async () => {
    child.kill("SIGKILL");
    await closed;
  });
  const [port] = await once(createInterface({ input: child.stdout }), "line");
  return `http://127.0.0.1:${port}`;
}

async function startWorker(stack: AsyncDisposableStack): Promise<string> {
  const modules = new Map([["index.js", await bundleApp(sourceOf("late-app.ts"))]]);
  const { url, stop } = await startWorkerd({
    name: "late",
    modules,
    compatibility: await deployedCompatibility(),
  });
  stack.defer(stop);
  return url;
}

const SERVERS: Readonly<Record<string, (stack: AsyncDisposableStack) => Promise<string>>> = {
  "@hono/node-server": (stack) => startProcess(stack, process.execPath),
  Bun: (stack) => startProcess(stack, bunFile, "run"),
  Deno: (stack) => startProcess(stack, denoFile, "run", "--no-prompt", "--allow-net=127.0.0.1"),
  workerd: startWorker,
};

describe.each(Object.entries(SERVERS))("a handler that ends after the 504, on %s", (_, start) => {
  const stack = new AsyncDisposableStack();
  let gateway: Gateway;
  let url: string;

  beforeAll(async () => {
    gateway = await startGateway({ port: 0, tokens: TOKEN });
    stack.defer(() => gateway.close());
    url = await start(stack);
  });
  afterAll(() => stack.disposeAsync());

  /** Sends the first request, and lets its handler go on when the 504 has been read. */
  async function timeOut(path: string, ending: string) {
    const [timedOut, written, finish] = [gate(), gate(), gate()];
    const points = await serve((request, response) => {
      if (request.url === "/written") written.open();
      void (request.url === "/written" ? finish : timedOut).opened.then(() => response.end());
    });
    stack.use(points);
    const headers = {
      "idempotency-key": crypto.randomUUID(),
      "x-gateway": gateway.url,
      "x-token": TOKEN,
      "x-points": points.url,
    };
    async function send(more = {}): Promise<string> {
      const response = await fetch(url + path, {
        method: "POST",
        headers: { ...headers, ...more },
        redirect: "manual",
      });
      const text = await response.text();
      return `${response.status} ${response.headers.get("location") ?? text}`;
    }
    expect(await send({ "x-ending": ending })).toMatch(/^504/);
    timedOut.open();
    return { retry: () => send(), written: written.opened, finish: finish.open };
  }

  describe.each(["", "/mounted"].flatMap((place) => ["timeoutMs", "timeout"].map((limit) => [place, limit])))(
    "in %j, with %s",
    (place, limit) => {
      it.each([
        ["json", '201 "paid"'],
        ["redirect", "303 /paid"],
        ["exception", "402 declined"],
        ["error", "500 broken"],
        ["refusal", "200 ran"],
      ])("%s: a retry gets %s", async (ending, expected) => {
        const { retry } = await timeOut(`${place}/key/${limit}`, ending);
        expect(await retry()).toBe(expected);
      });

      it.each(["stream", "streamText"])("%s: is written to its end, and not repeated", async (ending) => {
        const { retry, written, finish } = await timeOut(`${place}/key/${limit}`, ending);
        await written;
        finish();
        expect(await retry()).toMatch(/^409 .*answer-not-kept/);
      });

      it.each(["stream", "streamText"])("%s: keeps the lock until its end", async (ending) => {
        const { retry, written, finish } = await timeOut(`${place}/lock/${limit}`, ending);
        await written;
        expect(await retry()).toMatch(/^409 .*held/);
        finish();
        await expect.poll(retry, { timeout: 10_000 }).toBe("200 ran");
      });
    },
  );
});
