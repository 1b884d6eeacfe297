/** @module-tag nightly */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, it, vi } from "vitest";
import { freePort } from "../../../packages/dev/testing/node/free-port.ts";
import { createClient } from "../../../packages/sdk/client/index.ts";
import { withWorkerDev } from "../../support/worker-dev-server.ts";
import { Project } from "./consumer-projects.ts";
import { startEditor } from "./typescript-language-server.ts";

// Runs the commands a pnpm user would try in a fresh clone of the current commit without reading the docs.

vi.setConfig({ testTimeout: 10 * 60_000, hookTimeout: 10 * 60_000 });

/** A pnpm from outside the clone, like one that's installed globally. */
const PNPM = join(process.cwd(), "node_modules/pnpm/pnpm");

let clone: Project;
const pnpm = (...args: string[]) => clone.run(PNPM, ...args);
const read = (file: string) => readFileSync(join(clone.folder, file), "utf8");

beforeAll(async () => {
  clone = await Project.create({ NO_COLOR: "1", WRANGLER_SEND_METRICS: "false" });
  await clone.run("git", "clone", "--quiet", process.cwd(), ".");
  await pnpm("install");
  return () => clone[Symbol.asyncDispose]();
});

/** Edits a file in the clone, restoring it on dispose. */
async function change(file: string, edit: (text: string) => string): Promise<AsyncDisposable> {
  const before = read(file);
  await clone.write({ [file]: edit(before) });
  return { [Symbol.asyncDispose]: () => clone.write({ [file]: before }) };
}

/** Removes a file from the clone, restoring it on dispose. */
async function remove(file: string): Promise<AsyncDisposable> {
  const before = read(file);
  await rm(join(clone.folder, file));
  return { [Symbol.asyncDispose]: () => clone.write({ [file]: before }) };
}

const breakScript = (name: string, line = "error('broken')") =>
  change(`packages/sdk/core/lua/${name}.lua`, (lua) => lua.replace(/^local /m, `${line}\nlocal `));

/** A line that makes a script fail to link. */
const TYPO = "error('broken'";

it("go to definition in an editor opens the TypeScript source of a workspace package", async () => {
  await using editor = await startEditor(clone.folder);
  for (const file of ["packages/cli/connect.ts", "examples/bun-server/server.ts"])
    expect(await editor.definitionOf("createLocks(", file)).toBe("packages/sdk/core/create-locks.ts");
  expect(await editor.definitionOf("lockService<", "apps/worker/src/index.ts")).toBe(
    "packages/service/server/app/lock-service.ts",
  );
});

it("pnpm test fails while a Lua script is broken, and passes once the script is fixed", async () => {
  const test = () => pnpm("test", "test/core/latch/poll-before-timeout.test.ts", "--project=quick");
  {
    await using _ = await breakScript("latch");
    await expect(test()).rejects.toThrow(/Tests +\d+ failed/);
  }
  expect(await test()).toMatch(/Test Files +1 passed/);
});

it("Vitest uses the current Lua sources when started from a package directory", async () => {
  const test = () =>
    pnpm("--dir=packages/service", "exec", "vitest", "run", "locks/force-release.test", "--bail=1");
  {
    await using _ = await breakScript("acquire");
    await expect(test()).rejects.toThrow(/Tests +\d+ failed/);
  }
  expect(await test()).toMatch(/Test Files +1 passed/);
});

it("Vitest fails with an out-of-date Lua error when started from a package's subdirectory", async () => {
  await using _ = await breakScript("acquire");
  const command = 'cd packages/service/server && "$0" vitest run locks/force-release.test.ts';
  await expect(clone.run("sh", "-c", command, PNPM)).rejects.toThrow("the Lua scripts may be out of date");
});

it("pnpm test in a package doesn't run other packages' test files with the same name", async () => {
  expect(await pnpm("--filter=@holdfast/sdk", "test", "options.test")).toMatch(/Test Files +1 passed/);
});

/** Runs Vitest in watch mode. `nextRun` returns the output of one run. */
function watch(...args: string[]) {
  const vitest = spawn(PNPM, ["vitest", "--watch", ...args], {
    cwd: clone.folder,
    env: clone.env,
    detached: true,
  });
  const ended = once(vitest, "close");
  let output = "";
  for (const stream of [vitest.stdout, vitest.stderr]) stream.on("data", (text) => (output += text));
  return {
    async nextRun() {
      await vi.waitFor(() => expect(output).toMatch(/(?:Waiting|Watching) for file changes/), 3 * 60_000);
      const run = output;
      output = "";
      return run;
    },
    async [Symbol.asyncDispose]() {
      process.kill(-Number(vitest.pid));
      await ended;
    },
  };
}

it("Vitest watch mode reruns a test when its Lua script changes, and fails if the script doesn't build", async () => {
  await using vitest = watch("--project=quick", "test/core/latch/poll-before-timeout.test.ts");
  expect(await vitest.nextRun()).toMatch(/PASS +Waiting for file changes/);
  for (const [spoil, failure] of [
    [() => breakScript("latch"), /Tests +\d+ failed/],
    [() => breakScript("latch", TYPO), /could not be prepared.*latch\.lua/],
    [() => remove("packages/sdk/core/lua/lib/server-clock.lua"), /could not be prepared.*clock/],
  ] as const) {
    {
      await using _ = await spoil();
      const run = await vitest.nextRun();
      expect(run).toMatch(/FAIL +Tests failed/);
      expect(run).toMatch(failure);
    }
    expect(await vitest.nextRun()).toMatch(/PASS +Waiting for file changes/);
  }
});

it("Vitest watch mode rebuilds the Worker after a Lua change, without adding the build to Turbo's cache", async () => {
  await using vitest = watch("test/service/deploy/worker.test.ts", "--bail=1");
  expect(await vitest.nextRun()).toMatch(/PASS +Waiting for file changes/);
  await using _ = await breakScript("acquire");
  expect(await vitest.nextRun()).toMatch(/Tests +\d+ failed/);
  const plan = await pnpm("turbo", "run", "//#bundle", "--dry");
  expect(/^\/\/#bundle$.*?Cached \(Local\) += (\w+)/ms.exec(plan)?.[1]).toBe("false");
});

it("vitest --changed selects the tests for a changed Lua script", async () => {
  await using _ = await breakScript("latch");
  const files = await pnpm("vitest", "list", "--changed", "--filesOnly", "--project=quick", "core/latch");
  expect(files).toContain("test/core/latch/poll-before-timeout.test.ts");
});

it("every package with tests has a test script, and pnpm test runs a single file in tools", async () => {
  const tests = (await clone.run("git", "ls-files", "*.test.ts")).trim().split("\n");
  const folders = new Set(tests.map((file) => /^(?:packages\/)?[^/]+/.exec(file)?.[0]));
  // Without the script, `pnpm test` silently succeeds.
  for (const folder of folders) expect(read(`${folder}/package.json`), folder).toContain("scripts/test.mjs");
  expect(await pnpm("--dir=tools", "test", "load/options.quick.test.ts")).toMatch(/Test Files +1 passed/);
});

it("the Worker's deploy script uses the current Lua sources, and its build script fails on stale Lua", async () => {
  {
    await using _ = await breakScript("acquire");
    await pnpm("--dir=apps/worker", "run", "deploy", "--dry-run", "--outdir=dist");
    expect(read("apps/worker/dist/index.js")).toContain("error('broken')");
  }
  await expect(pnpm("--dir=apps/worker", "build")).rejects.toThrow("does not match the source files");
});

it("pnpm test in a package finds a slow test file by a partial name", async () => {
  expect(await pnpm("--dir", "packages/dev", "test", "node/redis-server")).toMatch(/Test Files +1 passed/);
});

it("pnpm coverage writes a report", async () => {
  await pnpm("coverage", "packages/cli/output/jobs.test.ts");
  expect(read("coverage/index.html")).toContain("cli/output");
});

it("Turbo caches a package's tasks, and reruns its tests after a Lua script changes", async () => {
  const turbo = (...args: string[]) => pnpm("turbo", "run", "--filter=@holdfast/cli", ...args);
  const tasks = ["test", "lint", "typecheck"];
  expect(await turbo(...tasks)).toMatch(/@holdfast\/cli:test: +Test Files +\d+ passed/);
  expect(await turbo(...tasks)).toContain("FULL TURBO");

  await using _ = await breakScript("latch");
  expect(await turbo("test")).toContain("@holdfast/cli:test: cache miss");
});

it("pnpm dev starts the lock service with a local database, and keeps locks across code and Lua reloads", async () => {
  // The standard ports may be in use on this machine.
  const [gatewayPort, port] = [await freePort(), await freePort()];
  await using _ = await change("apps/worker/.dev.vars.example", (text) =>
    text.replace(":8079", `:${gatewayPort}`),
  );

  await withWorkerDev(clone.folder, { port, gatewayPort, command: [PNPM, "dev"] }, async (url) => {
    const [, key = ""] = /^HOLDFAST_API_KEY=(.+)$/m.exec(read("apps/worker/.dev.vars")) ?? [];
    await using locks = createClient({ url, token: key });
    const lease = await locks.acquire("invoice:42", { ttlMs: 300_000 });
    expect(await locks.tryAcquire("invoice:42")).toBeNull();
    expect(await (await fetch(url)).text()).toContain("assets/dashboard-");

    const soon = (check: () => Promise<unknown>) => vi.waitFor(check, { timeout: 60_000, interval: 500 });
    await using _ = await change("packages/service/server/problem-response.ts", (code) =>
      code.replace("Send the header", "Changed:"),
    );
    await soon(async () => expect(await (await fetch(`${url}/v1/me`)).text()).toContain("Changed"));

    const inspect = (signal: AbortSignal | null = null) =>
      fetch(`${url}/v1/locks/invoice:42`, { headers: { authorization: `Bearer ${key}` }, signal });
    {
      await using _ = await breakScript("inspect");
      await soon(async () => expect(await (await inspect()).text()).toContain("broken"));
    }
    await soon(async () => expect((await inspect()).status).toBe(200));
    {
      // Wrangler stalls requests while the build is broken.
      await using _ = await breakScript("inspect", TYPO);
      await soon(() => expect(inspect(AbortSignal.timeout(5000))).rejects.toThrow("timeout"));
    }
    await soon(async () => expect((await inspect()).status).toBe(200));
    expect(await lease.release()).toBe("released");
  });
});

it("the pnpm dev setup script doesn't overwrite an existing .dev.vars", async () => {
  await clone.write({ "apps/worker/.dev.vars": "HOLDFAST_API_KEY=my-own\n" });
  await pnpm("--dir", "apps/worker", "exec", "node", "write-dev-vars.mjs");
  expect(read("apps/worker/.dev.vars")).toBe("HOLDFAST_API_KEY=my-own\n");
});

it("tsc and biome still run after a dependency is added to and removed from a package", async () => {
  const inCli = ["--filter=@holdfast/cli"];
  await pnpm(...inCli, "add", "ms@2.1.3");
  await pnpm(...inCli, "remove", "ms");
  expect(await pnpm("exec", "tsc", "--version")).toContain("Version 7.");
  expect(await pnpm("exec", "biome", "--version")).toContain("Version: 2.");
});

it("npm run setup restores a missing dependency, even if that dependency is pnpm", async () => {
  for (const name of ["knip", "pnpm"]) {
    for (const path of [name, `.bin/${name}`]) await rm(join(clone.folder, "node_modules", path));
    await clone.run("npm", "run", "setup");
    expect(await clone.run(`node_modules/.bin/${name}`, "--version")).toMatch(/^\d+\./);
  }
});

it("git status is clean after the preceding tests' commands", async () => {
  expect(await clone.run("git", "status", "--short")).toBe("");
});
