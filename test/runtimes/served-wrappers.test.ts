import { spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, expect, it, onTestFinished } from "vitest";
import { BODY, KEYS, signedRequest } from "../cron/platforms/qstash/signed-request.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { bunFile, denoFile } from "./executables.ts";

// A server can inspect its handler. For example, `Deno.serve` passes no request to one that declares no parameters.

const HOST_SCRIPT = join(import.meta.dirname, "hosts/served-wrappers.ts");
const ENV = { ...KEYS, CRON_SECRET: "0123456789abcdef" };
const HEADERS = {
  authorization: `Bearer ${ENV.CRON_SECRET}`,
  "idempotency-key": "order-1",
  "x-vercel-cron-schedule": "0 3 * * *",
};
const RAN = `ran with ${BODY} and an object`;

describe.each([
  ["Deno.serve", denoFile, ["run", "--no-prompt", "--no-config", "--allow-net=127.0.0.1", "-"]],
  ["Bun.serve", bunFile, ["run", "-"]],
])("passed directly to %s", (_, file, args) => {
  async function serve(wrapperName: string) {
    const server = spawn(file, [...args, wrapperName, JSON.stringify(ENV)], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    onTestFinished(() => void server.kill("SIGKILL"));
    const lines = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
    server.stdin.end(await bundleApp(HOST_SCRIPT, "node"));
    const readLine = async (): Promise<string> => (await lines.next()).value;
    const url = `http://127.0.0.1:${await readLine()}/`;
    /** Sends a request that every wrapper accepts. */
    const send = async (headers = {}, signal: AbortSignal | null = null) =>
      fetch(await signedRequest("msg_1", { url, headers: { ...HEADERS, ...headers } }), { signal });
    return { send, readLine };
  }

  it.each(["idempotent", "vercelCron", "withVercelCron", "withQStash"])(
    "%s runs its handler with the server's arguments",
    async (wrapperName) => {
      const { send, readLine } = await serve(wrapperName);
      expect((await send()).status).toBe(200);
      expect(await readLine()).toBe(RAN);
    },
  );

  it.each([
    [200, "short JSON"],
    [409, "a JSON stream that stopped before its first row"],
    [409, "a CSV stream that stopped after its header"],
  ])("idempotent gives a retry %i after a disconnect if the response is %s", async (status, kind) => {
    const { send, readLine } = await serve("idempotent");
    const controller = new AbortController();
    send({ "x-will-disconnect": "true", "x-response": kind }, controller.signal).catch(() => {});
    await readLine();
    controller.abort();
    expect((await send()).status).toBe(status);
  });

  it("idempotent lets its handler read the body after a disconnect, and replays the response", async () => {
    const { send, readLine } = await serve("idempotent");
    const controller = new AbortController();
    const first = send({ "x-will-disconnect": "true" }, controller.signal);
    await readLine();
    controller.abort();
    await expect(first).rejects.toBe(controller.signal.reason);
    expect(await readLine()).toBe(RAN);
    const retry = await send();
    expect([retry.headers.get("idempotent-replayed"), await retry.text()]).toEqual(["true", "ordered"]);
  });
});
