import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { describe, expect, it, vi } from "vitest";
import { read } from "./fault-injection/code-samples.ts";
import { blocksOf } from "./markdown-code-blocks.ts";
import { createProject, startWranglerDev, WAIT_OPTIONS } from "./wrangler-project.ts";

// Follows the guide verbatim, with the packed package under `wrangler dev`. snippets.tools.test.ts checks its types.

const PAGE = "docs/guides/durable-object.md";
const RECIPES = "examples/recipes/src/durable-object";
const README = `${RECIPES}/README.md`;
const page = read(PAGE);
const blocks = [PAGE, README].flatMap((path) => blocksOf("app", path, read(path)));
const shown = (path: string) => blocks.find(({ note }) => note === `first/${path}`)?.code ?? "";
const filesOf = (...paths: string[]) => Object.fromEntries(paths.map((path) => [path, shown(path)]));
const execute = promisify(execFile);

/** The user's existing `wrangler.toml`. */
const OWN_TOML = 'name = "shop"\nmain = "src/index.ts"\ncompatibility_date = "2026-11-02"\n';
const SECRET = "a-secret-of-this-test";
const migration = /`(\{ "tag".*?)`/.exec(page)?.[1];
const mount = /`(if \(new URL.*?)`/.exec(read(README))?.[1];
const withMigration = shown("wrangler.jsonc").replace(/"exports".*/, `"migrations": [${migration}]`);

describe("the Durable Object guide", { timeout: 120_000 }, () => {
  it.each([
    ["exports", "wrangler.jsonc", shown("wrangler.jsonc")],
    ["exports", "wrangler.toml", OWN_TOML + shown("holdfast.toml")],
    ["migrations", "wrangler.jsonc", withMigration],
  ])(
    "the cron job and the webhook each run once if the class is declared with %s in %s",
    async (_, file, configuration) => {
      const project = await createProject({ ...filesOf("src/index.ts"), [file]: configuration });
      const { host, log } = await startWranglerDev(project);

      const commands = shown("deliver.sh").replaceAll("localhost:8787", host);
      const deliver = async () => (await execute("sh", ["-ec", commands])).stdout;
      expect([await deliver(), await deliver()]).toEqual(["okReceived.", "okReceived."]);

      // The log is ordered, so it's complete once a later event appears.
      await fetch(`http://${host}`, { method: "POST", body: '{"account":"acme","id":"last"}' });
      await vi.waitFor(() => expect(log()).toContain('{"account":"acme","id":"last"}'), WAIT_OPTIONS);
      expect(log().match(/sending the report|handling \S+|it has already succeeded/g)).toEqual([
        "sending the report",
        'handling {"account":"acme","id":"evt_1"}',
        "it has already succeeded",
        'handling {"account":"acme","id":"last"}',
      ]);
    },
  );

  it("the admin route requires the secret, and inspects and repairs locks, jobs, and once() keys", async () => {
    // Sets up a stuck lock, a key that runs until the route is asked to forget it, and a failing key.
    const trouble = `
      const options = { store: durableObjectStore(env.HOLDFAST), waitUntil: (work) => ctx.waitUntil(work) };
      if (request.url.endsWith("/stuck"))
        return Response.json((await createLocks(options).acquire("invoice:42", { ttlMs: 600_000 })).fence);
      if (request.url.endsWith("/running"))
        return Response.json((await createOnce(options)("slow", async () => (await admin(request, env, ctx, {})).json())).result);
      if (request.url.endsWith("/failing"))
        return createOnce(options)("broken", () => Promise.reject(new Error("no such customer")))
          .catch(() => admin(request, env, ctx, {}));`;
    const project = await createProject({
      ...filesOf("wrangler.jsonc"),
      "src/admin.ts": read(`${RECIPES}/admin.ts`),
      ".dev.vars": `ADMIN_SECRET=${SECRET}`,
      "src/index.ts":
        'import { createLocks } from "holdfast";\nimport { admin } from "./admin.ts";\n' +
        shown("src/index.ts").replace("async fetch(request, env, ctx) {", `$& ${mount} ${trouble}`),
    });
    const { host, log } = await startWranglerDev(project);
    const post = (path: string, body: object, secret = SECRET) =>
      fetch(`http://${host}/${path}`, {
        method: "POST",
        headers: { authorization: `Bearer ${secret}` },
        body: JSON.stringify(body),
      });
    const ask = async (path: string, body = {}) => (await post(path, body)).json();
    const run = async (script: string) => {
      const env = { ...project.env, ADMIN_SECRET: SECRET };
      return (await execute("sh", ["-ec", script.replaceAll("localhost:8787", host)], { env })).stdout;
    };
    await run(shown("deliver.sh"));
    const fence = await ask("stuck");
    expect((await post("admin", { action: "free", name: "invoice:42" }, "wrong")).status).toBe(401);
    expect(await ask("admin", { action: "free", name: "invoice:42", fence: 1 })).toBe(false);

    const printed = await run(shown("admin.sh").replace("1767236400000000", String(fence)));
    const occurrence = "2026-01-01T03:00:00.000Z";
    const time = expect.any(Number);
    const times = { startedAt: time, endedAt: time, once: { keptUntil: time } };
    expect(printed.split("\n", 7).map((line) => JSON.parse(line))).toMatchObject([
      {
        locks: [
          { name: "cron:report", held: false },
          { name: "invoice:42", holders: [{ fence }] },
        ],
      },
      true,
      { jobs: [{ job: "report", schedule: "0 3 * * *" }] },
      { runs: [{ occurrence, state: "succeeded" }], missed: [] },
      { occurrence, outcome: "ran" },
      { state: "remembered", ...times, result: null, forgotten: false },
      { state: "remembered", forgotten: true },
    ]);
    expect(await ask("admin", { action: "jobs" })).toMatchObject({
      jobs: [{ schedule: "0 3 * * *", latest: { occurrence, state: "succeeded" } }],
    });
    expect(await ask("running", { action: "forget", name: "slow" })).toMatchObject({
      state: "running",
      forgotten: false,
    });
    for (const action of ["key", "forget"])
      expect((await post("admin", { action, name: "once:slow" })).status).toBe(404);
    expect(await ask("failing", { action: "key", name: "broken" })).toMatchObject({
      state: "failed",
      error: "Error: no such customer",
      ...times,
    });

    await run(shown("deliver.sh"));
    const expected = [
      "sending the report",
      "handling",
      "sending the report",
      "already succeeded",
      "handling",
    ];
    await vi.waitFor(
      () => expect(log().match(/sending the report|handling|already succeeded/g)).toEqual(expected),
      WAIT_OPTIONS,
    );
  });

  it("the admin route runs only known occurrences and shares their lock and history with the Cron Trigger", async () => {
    const controls = `
      if (request.url.endsWith("/mail")) {
        mail = await request.json();
        return Response.json(sent.splice(0));
      }
      // A Cron Trigger would need minutes to miss a time.
      if (request.url.endsWith("/every-second")) {
        const cron = createCron({ store: durableObjectStore(env.HOLDFAST) });
        return Response.json(await cron.run({ job: "report", schedule: "* * * * * *", timeZone: "UTC", missedAfterMs: 1000 }, () => {}));
      }`;
    const report = `
      let mail = "down";
      const sent = [];
      async function sendReport(env) {
        do await scheduler.wait(5);
        while (mail === "slow");
        if (mail === "down") throw new Error("mail is down");
        sent.push(typeof env.HOLDFAST);
      }`;
    const project = await createProject({
      ...filesOf("wrangler.jsonc"),
      "src/admin.ts": read(`${RECIPES}/admin.ts`),
      ".dev.vars": `ADMIN_SECRET=${SECRET}`,
      "src/index.ts":
        'import { createCron } from "holdfast/cron";\nimport { admin } from "./admin.ts";\n' +
        shown("src/index.ts")
          .replace("async fetch(request, env, ctx) {", `$& ${mount} ${controls}`)
          // The first failure exhausts the trigger's attempts.
          .replace("sendReport(env), {", "$& attempts: 1,")
          .replace(/async function sendReport.*?\n}/s, report),
    });
    const { host } = await startWranglerDev(project);
    const post = (path: string, body: unknown) =>
      fetch(`http://${host}/${path}`, {
        method: "POST",
        headers: { authorization: `Bearer ${SECRET}` },
        body: JSON.stringify(body),
      });
    /** Returns the binding's type for each report sent since the last call. */
    const setMail = async (state: "up" | "down" | "slow") => (await post("mail", state)).json();
    async function fire(cron: string, occurrence: string) {
      const query = new URLSearchParams({ cron, time: String(Date.parse(occurrence)) });
      return (await fetch(`http://${host}/cdn-cgi/local/scheduled?${query}`)).status;
    }
    async function run(occurrence: string, changes = {}) {
      const answer = await post("admin", { action: "run", name: "report", occurrence, ...changes });
      return `${answer.status} ${await answer.text()}`;
    }
    type History = { runs: { occurrence: string; state: string }[]; missed: string[] };
    const history = async () =>
      (await (await post("admin", { action: "history", name: "report" })).json()) as History;
    const [DAILY, HOURLY] = ["0 3 * * *", "0 * * * *"];
    const [first, second] = ["2026-01-01T03:00:00.000Z", "2026-01-02T03:00:00.000Z"];
    const [RAN, SKIPPED] = [/^200 .*"ran"/, /^200 .*"skipped"/];

    expect(await fire(DAILY, first)).toBe(500);
    expect(await run(first)).toBe("500 Error: mail is down");
    await setMail("up");
    for (const name of ["reprot", "constructor"]) expect(await run(first, { name })).toBe("404 Unknown job.");
    for (const mistyped of ["2026-01-01T04:00:00.000Z", "2026-01-01", `${first} (${HOURLY})`])
      expect(await run(mistyped, { force: true })).toBe("404 Unknown occurrence.");
    expect([await run(first), await run(first)]).toEqual([
      expect.stringMatching(RAN),
      expect.stringMatching(SKIPPED),
    ]);
    expect(await fire(DAILY, first)).toBe(200);
    const states = (await history()).runs.map(({ state }) => state);
    expect(states).toEqual(["skipped", "skipped", "succeeded", "failed", "failed"]);
    expect(await setMail("slow")).toEqual(["object"]);

    // The route needs the lock that the trigger holds.
    const running = fire(HOURLY, second);
    await vi.waitFor(async () => expect((await history()).runs[0]?.state).toBe("running"), WAIT_OPTIONS);
    expect(await run(second, { force: true })).toMatch(/^503 .*"running"/);
    await setMail("up");
    expect(await running).toBe(200);

    // A second trigger in the same minute gets a separate occurrence.
    await setMail("down");
    expect(await fire(DAILY, second)).toBe(500);
    await setMail("up");
    expect(await run((await history()).runs[0]?.occurrence ?? "", { force: true })).toMatch(RAN);
    expect([await fire(HOURLY, second), await fire(DAILY, second)]).toEqual([200, 200]);
    expect(await setMail("up")).toEqual(["object"]);

    await post("every-second", {});
    await vi.waitFor(async () => expect((await history()).missed).not.toEqual([]), WAIT_OPTIONS);
    const [missed = ""] = (await history()).missed;
    expect(await run(missed)).toMatch(RAN);
    expect((await history()).missed).not.toContain(missed);
  });

  it("the webhook returns 400 if the account or event ID is missing, empty, or not a string", async () => {
    const { host } = await startWranglerDev(await createProject(filesOf("wrangler.jsonc", "src/index.ts")));
    const statusOf = async (event: unknown) =>
      (await fetch(`http://${host}/webhook`, { method: "POST", body: JSON.stringify(event) })).status;
    const valid = { account: "acme", id: "evt_1" };
    for (const field of ["account", "id"])
      for (const value of [{ value: 1 }, true, "", undefined])
        expect(await statusOf({ ...valid, [field]: value }), `${field}: ${value}`).toBe(400);
    expect([await statusOf(null), await statusOf(valid)]).toEqual([400, 200]);
  });

  it("the sample Worker handles an event once in Node if its binding is a memory store", async () => {
    const project = await createProject({
      ...filesOf("src/index.ts"),
      "src/index.test.js": `
        import { memoryStore } from "holdfast/memory";
        import { expect, test, vi } from "vitest";
        import worker from "./index.ts";

        test("an event is handled once", async () => {
          const env = { HOLDFAST: memoryStore() };
          const log = vi.spyOn(console, "log");
          const deliver = () => {
            const request = new Request("https://example.com/webhook", { method: "POST", body: '{"account":"acme","id":"evt_1"}' });
            return worker.fetch(request, env, { waitUntil() {} });
          };
          await Promise.all([deliver(), deliver()]);
          expect(log).toHaveBeenCalledOnce();
        });`,
    });
    const { stdout } = await execute(process.execPath, ["node_modules/vitest/vitest.mjs", "run"], project);
    expect(stdout).toContain("1 passed");
  });

  it("a framework route uses a second Worker's Durable Object, and explains the error if that Worker is down", async () => {
    const project = await createProject({
      ...filesOf("holdfast/index.js", "holdfast/wrangler.jsonc"),
      "wrangler.jsonc": `{ "name": "shop", "compatibility_date": "2026-11-02", ${shown("binding.jsonc")} }`,
      "locks.js": shown("src/lib/server/locks.js").replace("cloudflare:workers", "./platform.js"),
      // SvelteKit is too large to install for one route. This is how its dev server gets bindings.
      "platform.js": `
        import { getPlatformProxy } from "wrangler";
        export const { env, dispose } = await getPlatformProxy();
        export const waitUntil = () => {};`,
      "call.js": `
        import { dispose } from "./platform.js";
        import { getLocks } from "./locks.js";
        console.log(await getLocks().request("invoice:42", ({ fence }) => "fencing token " + fence).catch(String));
        await dispose();
        process.exit();`,
    });
    const call = async () => (await execute(process.execPath, ["call.js"], project)).stdout;
    expect(await call()).toContain("If the binding sets script_name, that Worker probably isn't running");
    await startWranglerDev(project, "-c", "holdfast/wrangler.jsonc");
    await vi.waitFor(async () => expect(await call()).toMatch(/^fencing token \d{16}$/m), WAIT_OPTIONS);
  });

  it("staging doesn't share production's locks if it binds to its own copy of the second Worker", async () => {
    const stagingName = /`--name (\S+)`/.exec(page)?.[1] ?? "shop-holdfast";
    const configFor = (scriptName: string) =>
      `{ "name": "shop", "compatibility_date": "2026-11-02", ${shown("binding.jsonc").replace("shop-holdfast", scriptName)} }`;
    const project = await createProject({
      ...filesOf("holdfast/index.js", "holdfast/wrangler.jsonc"),
      "production.jsonc": configFor("shop-holdfast"),
      "staging.jsonc": configFor(stagingName),
      "locks.js": shown("src/lib/server/locks.js").replace("cloudflare:workers", "./platform.js"),
      "platform.js": `
        import { getPlatformProxy } from "wrangler";
        export const { env, dispose } = await getPlatformProxy({ configPath: process.argv[2] });
        export const waitUntil = () => {};`,
      "call.js": `
        import { dispose } from "./platform.js";
        import { getLocks } from "./locks.js";
        console.log(await getLocks().tryAcquire("invoice:42", { ttlMs: 600_000 }) ? "acquired" : "held");
        await dispose();
        process.exit();`,
    });
    for (const name of new Set(["shop-holdfast", stagingName]))
      await startWranglerDev(project, "-c", "holdfast/wrangler.jsonc", "--name", name);
    const call = async (config: string) => {
      // A call fails until Wrangler has registered the second Worker.
      const { stdout } = await vi.waitFor(
        () => execute(process.execPath, ["call.js", config], project),
        WAIT_OPTIONS,
      );
      return stdout.trim().split("\n").at(-1);
    };
    expect([
      await call("production.jsonc"),
      await call("production.jsonc"),
      await call("staging.jsonc"),
    ]).toEqual(["acquired", "held", "acquired"]);
  });

  it("migrating namespaces runs each key once and keeps locks exclusive while two deployments overlap", async () => {
    const project = await createProject({
      ...filesOf("wrangler.jsonc"),
      "src/once-in-both.ts": read(`${RECIPES}/once-in-both.ts`),
      "src/index.ts": `
        import { createGuard, createLocks } from "holdfast";
        import { durableObjectStore } from "holdfast/durable-object";
        import { createOnce } from "holdfast/once";
        import { onceInBoth } from "./once-in-both.ts";
        export { HoldfastObject } from "holdfast/durable-object";
        let runs = 0;
        let holders = 0;
        export default {
          async fetch(request, env, ctx) {
            const [, kind, deployment, key] = new URL(request.url).pathname.split("/");
            const store = durableObjectStore(env.HOLDFAST);
            const old = { store, waitUntil: (work) => ctx.waitUntil(work) };
            const moved = { ...old, namespace: "tenant-1" };
            const work = () => scheduler.wait(20).then(() => ++runs);
            async function write({ fence }) {
              const others = holders++;
              await scheduler.wait(20);
              const { outcome } = await createGuard({ store, namespace: "holdfast" }).set(key, "paid", { fence });
              holders--;
              return { result: { others, isStale: outcome === "stale" } };
            }
            const calls = {
              once: {
                old: () => createOnce(old)(key, work),
                both: async () => ({ result: await onceInBoth(createOnce(moved), createOnce(old), key, work) }),
                new: () => createOnce(moved)(key, work),
              },
              lock: {
                old: () => createLocks(old).request(key, write),
                both: () => createLocks(moved).request(key, calls.lock.old),
                new: () => createLocks(moved).request(key, write),
              },
            };
            return Response.json((await calls[kind][deployment]()).result);
          },
        };`,
    });
    const { host } = await startWranglerDev(project);
    const call = async (path: string) => (await fetch(`http://${host}/${path}`)).json();
    /** Sends twenty keys and returns the run number that handled each. */
    const deliver = (deployment: string, batch: string) =>
      Promise.all(Array.from({ length: 20 }, (_, i) => call(`once/${deployment}/${batch}-${i}`)));

    const finished = await deliver("old", "finished");
    expect(await deliver("both", "finished")).toEqual(finished);
    expect(await deliver("new", "finished")).toEqual(finished);
    for (const other of ["old", "new"]) {
      const [ours, theirs] = await Promise.all([deliver("both", other), deliver(other, other)]);
      expect(ours, `beside the ${other} deployment`).toEqual(theirs);
      const writes = await Promise.all(
        ["both", other, "both", other].map((name) => call(`lock/${name}/invoice`)),
      );
      expect(writes).toEqual(Array(4).fill({ others: 0, isStale: false }));
    }
    // Sixty keys have run so far. Without the recipe, the next one runs twice.
    expect([await call("once/old/last"), await call("once/new/last")]).toEqual([61, 62]);
  });

  it("a store with a location-specific binding can acquire a lock", async () => {
    const project = await createProject({
      ...filesOf("wrangler.jsonc"),
      "src/location.ts": read(`${RECIPES}/location-hint.ts`),
      "src/index.ts": `
        import { createLocks } from "holdfast";
        import { storeInEurope } from "./location.ts";
        export { HoldfastObject } from "holdfast/durable-object";
        export default {
          fetch: (request, env) => createLocks({ store: storeInEurope(env) }).request("a", () => new Response("held")),
        };`,
    });
    const { host } = await startWranglerDev(project);
    expect(await (await fetch(`http://${host}`)).text()).toBe("held");
  });
});
