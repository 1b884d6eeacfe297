import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../../packages/dev/gateway/index.ts";
import { DAY_MS } from "../../../packages/sdk/core/argument-limits.ts";
import { restStore } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { examplePath, lambdaFunction, startApp } from "../../platforms/start-example-apps.ts";
import { bundleApp } from "../../support/bundle-app.ts";
import { TOKEN } from "../../support/fixture.ts";
import { serve } from "../../support/http-server.ts";
import { deployedCompatibility } from "../../support/start-built-worker.ts";
import { tempFolder } from "../../support/temp-folder.ts";
import { distantPastHour, distantPastTime } from "../../support/timing-tolerance.ts";
import { startWorkerd } from "../../support/workerd.ts";
import { BODY, KEYS, type MessageOptions, signedRequest } from "./qstash/signed-request.ts";

// Runs each cron job in examples/ on its platform, as shown in docs/guides/cron/.

describe("the example cron jobs", { timeout: 60_000 }, () => {
  const stack = new AsyncDisposableStack();
  let gateway: Gateway;
  let env: Record<string, string>;
  let folder: string;
  /** The occurrence of each report the examples sent, in order. */
  const reports: string[] = [];
  /** Peak number of concurrent reports. */
  let mostAtOnce = 0;
  /** How many upcoming reports to reject. */
  let refusals = 0;

  beforeAll(async () => {
    gateway = await startGateway({ port: 0, tokens: TOKEN });
    stack.defer(() => gateway.close());
    folder = stack.use(tempFolder("cron")).path;
    let underWay = 0;
    const server = await serve(async (request, response) => {
      mostAtOnce = Math.max(mostAtOnce, ++underWay);
      response.once("close", () => underWay--);
      const occurrence = await text(request);
      if (refusals > 0) {
        refusals--;
        return response.writeHead(500).end();
      }
      // Respond slowly so runs have a chance to overlap.
      setTimeout(() => {
        reports.push(occurrence);
        response.writeHead(201).end();
      }, 30);
    });
    stack.use(server);
    env = {
      UPSTASH_REDIS_REST_URL: gateway.url,
      UPSTASH_REDIS_REST_TOKEN: TOKEN,
      REPORTS_URL: server.url,
    };
  });
  beforeEach(async () => {
    await gateway.command("FLUSHALL");
    reports.length = 0;
    mostAtOnce = 0;
    refusals = 0;
  });
  afterAll(() => stack.disposeAsync());

  async function write(name: string, code: string): Promise<string> {
    await writeFile(join(folder, name), code);
    return join(folder, name);
  }
  const bundle = async (file: string) =>
    write(`${file.replaceAll("/", "-")}.mjs`, await bundleApp(examplePath(file), "node"));
  function start(command: string, args: readonly string[]): ChildProcess {
    const child = spawn(command, args, {
      env: { ...process.env, ...env },
      stdio: ["ignore", "ignore", "inherit"],
    });
    stack.defer(() => void child.kill("SIGKILL"));
    return child;
  }
  const cron = () => createCron({ store: restStore({ url: gateway.url, token: TOKEN }) });
  const distinct = () => new Set(reports).size;
  function expectOnceEach(): void {
    expect(reports.toSorted()).toEqual([...new Set(reports)].sort());
  }

  it("the Cloudflare Worker runs each occurrence once across two instances, and reruns a failed one", async () => {
    const modules = new Map([
      ["index.js", await bundleApp(examplePath("cloudflare-worker/src/scheduled.ts"))],
    ]);
    const compatibility = await deployedCompatibility(pathToFileURL(`${examplePath("cloudflare-worker")}/`));
    const copy = () => startWorkerd({ name: "reports", modules, compatibility, env, schedulable: true });
    const copies = await Promise.all([copy(), copy()]);
    for (const { stop } of copies) stack.defer(stop);
    // Duplicates stop waiting when the trigger is due again, so keep the next scheduled time far away.
    const time = distantPastTime();
    const schedule = `0 ${time.getUTCHours()} * * *`;
    const fire = async (which: number, time: Date, expectedStatus = 200) => {
      const query = new URLSearchParams({ cron: schedule, time: String(time.getTime()) });
      const { status } = await fetch(`${copies[which]?.url}/cdn-cgi/local/scheduled?${query}`);
      expect(status).toBe(expectedStatus);
    };
    await Promise.all([0, 1, 0, 1].map((which) => fire(which, time)));
    await fire(1, time);
    expect(reports).toEqual([time.toISOString()]);
    expect(await cron().look("report", time)).toMatchObject({ state: "succeeded", attempt: 1 });

    refusals = 1;
    const next = new Date(time.getTime() - DAY_MS);
    await fire(0, next, 500);
    expect(await cron().look("report", next)).toMatchObject({ state: "failed", attempt: 1 });
    await fire(1, next);
    expect(await cron().look("report", next)).toMatchObject({ state: "succeeded", attempt: 2 });
  });

  it("the Next.js route requires CRON_SECRET and runs once for concurrent requests", async () => {
    const CRON_SECRET = "0123456789abcdef";
    const app = await startApp("next", "next", ["start", "-H", "127.0.0.1"], { ...env, CRON_SECRET });
    const hour = distantPastHour();
    try {
      const get = (authorization?: string) =>
        fetch(`${app.url}/cron/report`, {
          headers: {
            "x-vercel-cron-schedule": `0 ${hour} * * *`,
            ...(authorization !== undefined && { authorization }),
          },
        });
      const almost = "Bearer 0123456789abcdeF";
      for (const wrong of [undefined, "", "Bearer", "Bearer undefined", almost, CRON_SECRET])
        expect((await get(wrong)).status).toBe(401);
      expect(reports).toEqual([]);
      const answers = await Promise.all(Array.from({ length: 5 }, () => get(`Bearer ${CRON_SECRET}`)));
      const bodies = await Promise.all(answers.map((answer) => answer.json()));
      expect(bodies.filter(({ sent }) => sent)).toHaveLength(1);
      const again = await get(`Bearer ${CRON_SECRET}`);
      expect(await again.json()).toMatchObject({
        outcome: "skipped",
        why: "succeeded",
        occurrence: expect.stringContaining(`T${String(hour).padStart(2, "0")}:00:00.000Z`),
      });
      expect(reports).toEqual(["the daily report"]);
    } finally {
      await app.stop();
    }
  });

  it("the Deno.cron job runs once per minute when two processes trigger it repeatedly", async () => {
    const job = await bundle("deno-deploy/cron.ts");
    // Deno's schedules fire at most once a minute, so stub `Deno.cron` and call the handler directly.
    const main = await write(
      "fire.mjs",
      `let fire;
       Deno.cron = (...given) => { fire = given.at(-1); };
       await import(${JSON.stringify(job)});
       await Promise.all([fire(), fire()]);
       await fire();
       Deno.exit(0);`,
    );
    // Use the Deno executable installed for this example.
    const { resolve } = createRequire(examplePath("deno-deploy/package.json"));
    const deno = join(resolve("deno/package.json"), "../bin.cjs");
    const run = () => start(deno, ["run", "--allow-all", main]);
    const ended = [run(), run()].map((child) => once(child, "exit"));
    expect(await Promise.all(ended)).toEqual([
      [0, null],
      [0, null],
    ]);
    expectOnceEach();
    // The test may span two minutes.
    expect([1, 2]).toContain(distinct());
  });

  describe("the QStash job", () => {
    /** Sends duplicates, forgeries, and a message that fails at first. Two messages succeed. */
    async function deliverMessages(url: string): Promise<void> {
      const deliver = async (id: string, options: MessageOptions = {}) =>
        (await fetch(await signedRequest(id, { url: `${url}?task=a%20b`, ...options }))).status;
      for (const flaw of [{ key: "sig_other" }, { claims: { body: "" } }, { claims: { sub: url } }])
        expect(await deliver("msg_1", flaw)).toBe(401);
      expect(await Promise.all([1, 2, 3].map(() => deliver("msg_1")))).toEqual([200, 200, 200]);
      expect(await deliver("msg_1", { key: KEYS.QSTASH_NEXT_SIGNING_KEY })).toBe(200);
      refusals = 2;
      for (const status of [500, 500, 200, 200]) expect(await deliver("msg_2")).toBe(status);
    }

    it("runs once per message as a Worker's fetch handler", async () => {
      const modules = new Map([["index.js", await bundleApp(examplePath("schedulers/src/qstash.ts"))]]);
      const compatibility = await deployedCompatibility(
        pathToFileURL(`${examplePath("cloudflare-worker")}/`),
      );
      const worker = await startWorkerd({
        name: "reports",
        modules,
        compatibility,
        env: { ...env, ...KEYS },
      });
      stack.defer(worker.stop);
      await deliverMessages(`${worker.url}/report`);
      expect(reports).toEqual(["msg_1", "msg_2"]);
      expect((await cron().status()).jobs).toMatchObject([{ job: "report" }]);
    });

    it("runs once per message as a Next.js route", async () => {
      const app = await startApp("next", "next", ["start", "-H", "127.0.0.1"], { ...env, ...KEYS });
      stack.defer(app.stop);
      await deliverMessages(`${app.url}/qstash/report`);
      expect(reports).toEqual([BODY, BODY]);
    });
  });

  it("the EventBridge job runs once per scheduled time in Lambda instances that freeze between events", async () => {
    const file = await bundle("aws-lambda/src/on-schedule.ts");
    const { invoke, stop } = lambdaFunction(file, env);
    stack.defer(stop);
    const time = `${new Date(Date.now() - 60_000).toISOString().slice(0, 19)}Z`;
    const event = { time, resources: ["arn:aws:events:eu-central-1:123456789012:rule/report"] };
    const results = await Promise.all([invoke(event), invoke(event)]);
    results.push(await invoke(event));
    expect(results).toEqual(Array(3).fill({ sent: new Date(time).toISOString() }));
    expect(reports).toEqual([new Date(time).toISOString()]);
    expect((await cron().history("report")).map(({ host }) => host)).toContain("lambda");
  });

  it.each(["node-cron", "croner"])(
    "the %s job runs each one-second occurrence once across two processes, without overlap",
    async (scheduler) => {
      const file = await bundle(`schedulers/src/${scheduler}.ts`);
      const children = [0, 1].map(() => start(process.execPath, [file]));
      await vi.waitFor(() => expect(distinct()).toBeGreaterThanOrEqual(4), { timeout: 20_000, interval: 50 });
      for (const child of children) child.kill("SIGKILL");
      await Promise.all(children.map((child) => once(child, "exit")));
      expectOnceEach();
      for (const time of reports) expect(time).toMatch(/\.000Z$/);
      expect(mostAtOnce).toBe(1);
    },
  );
});
