import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it, vi } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { createClient } from "../../packages/sdk/client/index.ts";
import { withWorkerDev } from "../support/worker-dev.ts";
import { startEditor } from "./editor.ts";
import { Project } from "./projects.ts";

// What somebody who knows pnpm does in a fresh clone of the current commit, without reading anything.

vi.setConfig({ testTimeout: 10 * 60_000, hookTimeout: 10 * 60_000 });

const PNPM = ["npx", "--yes", manifest.packageManager] as const;

let clone: Project;
const pnpm = (...args: string[]) => clone.run(...PNPM, ...args);
const read = (file: string) => readFileSync(join(clone.folder, file), "utf8");

beforeAll(async () => {
  clone = await Project.create({ NO_COLOR: "1" });
  await clone.run("git", "clone", "--quiet", process.cwd(), ".");
  await pnpm("install");
  return () => clone[Symbol.asyncDispose]();
});

/** Changes a file of the clone until the end of the block. */
async function change(file: string, edit: (text: string) => string): Promise<AsyncDisposable> {
  const before = read(file);
  await clone.write({ [file]: edit(before) });
  return { [Symbol.asyncDispose]: () => clone.write({ [file]: before }) };
}

const breakScript = (name: string) =>
  change(`packages/sdk/core/lua/${name}.lua`, (lua) => lua.replace(/^local /m, "error('broken')\nlocal "));

it("an editor goes from a name to its source", async () => {
  await using editor = await startEditor(clone.folder);
  for (const file of ["packages/cli/connect.ts", "examples/bun-server/server.ts"])
    expect(await editor.definitionOf("createLocks(", file)).toBe("packages/sdk/core/create-locks.ts");
  expect(await editor.definitionOf("lockService<", "apps/worker/src/index.ts")).toBe(
    "packages/service/server/app/lock-service.ts",
  );
});

it("a test fails while its script is broken, and passes once it is mended", async () => {
  const test = () => pnpm("test", "test/core/latch/last-poll.test.ts", "--project=quick");
  {
    await using _ = await breakScript("latch");
    await expect(test()).rejects.toThrow(/Tests +\d+ failed/);
  }
  expect(await test()).toMatch(/Test Files +1 passed/);
});

it("Vitest uses the Lua on the disk also when it is started in a package", async () => {
  const test = () => pnpm("--dir=packages/service", "exec", "vitest", "run", "locks/break.test", "--bail=1");
  {
    await using _ = await breakScript("acquire");
    await expect(test()).rejects.toThrow(/Tests +\d+ failed/);
  }
  expect(await test()).toMatch(/Test Files +1 passed/);
});

it("Vitest is refused below a package, where it finds no configuration and would run earlier Lua", async () => {
  await using _ = await breakScript("acquire");
  const command = `cd packages/service/server && ${PNPM.join(" ")} vitest run locks/break.test.ts`;
  await expect(clone.run("sh", "-c", command)).rejects.toThrow("the Lua scripts may be out of date");
});

it("pnpm test in a package leaves out the files of other packages that have the same name", async () => {
  expect(await pnpm("--filter=@holdfast/sdk", "test", "/options.test")).toMatch(/Test Files +1 passed/);
});

it("Vitest's watch mode repeats a test when its script changes", async () => {
  const args = ["vitest", "--watch", "--project=quick", "test/core/latch/last-poll.test.ts"];
  const watch = spawn("npx", [...PNPM.slice(1), ...args], {
    cwd: clone.folder,
    env: clone.env,
    detached: true,
  });
  const ended = once(watch, "close");
  let output = "";
  for (const stream of [watch.stdout, watch.stderr]) stream.on("data", (text) => (output += text));
  const says = (text: RegExp) => vi.waitFor(() => expect(output).toMatch(text), 2 * 60_000);
  try {
    await says(/PASS +Waiting for file changes/);
    await using _ = await breakScript("latch");
    await says(/FAIL +Tests failed/);
  } finally {
    process.kill(-Number(watch.pid));
    await ended;
  }
});

it("pnpm test finds a file of a slow group, also from its package and by a part of its name", async () => {
  expect(await pnpm("--dir", "packages/dev", "test", "node/redis-server")).toMatch(/Test Files +1 passed/);
});

it("pnpm coverage writes a report", async () => {
  await pnpm("coverage", "packages/cli/output/jobs.test.ts");
  expect(read("coverage/index.html")).toContain("cli/output");
});

it("turbo runs the tasks of one package, and repeats its tests only after a change of what they use", async () => {
  const turbo = (...args: string[]) => pnpm("turbo", "run", "--filter=@holdfast/cli", ...args);
  const tasks = ["test", "lint", "typecheck"];
  expect(await turbo(...tasks)).toMatch(/@holdfast\/cli:test: +Test Files +\d+ passed/);
  expect(await turbo(...tasks)).toContain("FULL TURBO");

  await using _ = await breakScript("latch");
  expect(await turbo("test")).toContain("@holdfast/cli:test: cache miss");
});

it("pnpm dev serves locks with a database of its own, and keeps them while the service and the Lua change", async () => {
  // The standard ports may be in use on this machine.
  const [gatewayPort, port] = [await freePort(), await freePort()];
  await using _ = await change("apps/worker/.dev.vars.example", (text) =>
    text.replace(":8079", `:${gatewayPort}`),
  );

  await withWorkerDev(clone.folder, { port, gatewayPort, command: [...PNPM, "dev"] }, async (url) => {
    const [, key = ""] = /^HOLDFAST_API_KEY=(.+)$/m.exec(read("apps/worker/.dev.vars")) ?? [];
    await using locks = createClient({ url, token: key });
    const lease = await locks.acquire("invoice:42", { ttlMs: 300_000 });
    expect(await locks.tryAcquire("invoice:42")).toBeNull();
    expect(await (await fetch(url)).text()).toContain("assets/dashboard-");

    const soon = (check: () => Promise<unknown>) => vi.waitFor(check, { timeout: 60_000, interval: 500 });
    await using _ = await change("packages/service/server/problem.ts", (code) =>
      code.replace("Send the header", "Changed:"),
    );
    await soon(async () => expect(await (await fetch(`${url}/v1/me`)).text()).toContain("Changed"));

    const inspect = () =>
      fetch(`${url}/v1/locks/invoice:42`, { headers: { authorization: `Bearer ${key}` } });
    {
      await using _ = await breakScript("inspect");
      await soon(async () => expect(await (await inspect()).text()).toContain("broken"));
    }
    await soon(async () => expect((await inspect()).status).toBe(200));
    expect(await lease.release()).toBe("released");
  });
});

it("the next pnpm dev keeps the settings that a maintainer has", async () => {
  await clone.write({ "apps/worker/.dev.vars": "HOLDFAST_API_KEY=my-own\n" });
  await pnpm("--dir", "apps/worker", "exec", "node", "write-dev-vars.mjs");
  expect(read("apps/worker/.dev.vars")).toBe("HOLDFAST_API_KEY=my-own\n");
});

it("the tools are still there after a package has got and lost a library", async () => {
  const inCli = ["--filter=@holdfast/cli"];
  await pnpm(...inCli, "add", "ms@2.1.3");
  await pnpm(...inCli, "remove", "ms");
  expect(await pnpm("exec", "tsc", "--version")).toContain("Version 7.");
  expect(await pnpm("exec", "node", "--version")).toContain("v24.");
  expect(await pnpm("exec", "biome", "--version")).toContain("Version: 2.");
});

it("git ignores all that these commands have written", async () => {
  expect(await clone.run("git", "status", "--short")).toBe("");
});
