import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { extractReleaseSources, releaseFolder } from "../../support/build-releases.ts";
import { RELEASES } from "../tested-releases.ts";
import { accepts, buildProgram, callsInHelp, PROGRAMS } from "./cli-helpers.ts";
import { isUnexplained } from "./known-changes.ts";
import { listApiFacts, listRequiredFields } from "./openapi-contract.ts";
import { upgradedProject } from "./upgraded-project.ts";

// Checks that the packed package still offers each release's commands, routes, and settings.

let project: Awaited<ReturnType<typeof upgradedProject>>;
beforeAll(async () => {
  project = await upgradedProject();
});
afterAll(() => project[Symbol.asyncDispose]());

const installed = (file: string) => join(project.folder, "node_modules/holdfast/dist", file);
const readAll = (pattern: string | string[], cwd: string) =>
  globSync(pattern, { cwd })
    .map((file) => readFileSync(join(cwd, file), "utf8"))
    .join("\n");

/** Each CLI's current calls. Shared across releases because listing them spawns a process per command. */
const callsToday: Record<string, string[]> = {};

const without = (all: Set<string>, others: Set<string>) => [...all].filter((line) => !others.has(line));

async function openApiOf(module: string) {
  const { lockService } = await import(pathToFileURL(module).href);
  const service = lockService({ redis: { url: "http://127.0.0.1", token: "t" }, operatorKey: "t" });
  return (await service.request("/openapi.json")).json();
}

describe.each(RELEASES)("backward compatibility with $name", { timeout: 180_000 }, ({ commit }) => {
  it.each(Object.keys(PROGRAMS) as (keyof typeof PROGRAMS)[])(
    "%s still accepts every command and flag",
    async (file) => {
      const before = await callsInHelp(await buildProgram(commit, file));
      callsToday[file] ??= await callsInHelp(installed(file));
      const today = callsToday[file];
      const gone: string[] = [];
      for (const call of before)
        if (!today.includes(call) && !(await accepts(installed(file), call))) gone.push(call);
      expect(before.length).toBeGreaterThan(5);
      expect(gone).toEqual([]);
    },
  );

  it("the service still has every route and field, and existing routes require no new fields", async () => {
    const before = await openApiOf(join(await releaseFolder(commit), "hono.js"));
    const today = await openApiOf(installed("hono.js"));
    expect(listApiFacts(before)).toContain("POST /v1/locks/{name}/acquire request.ttlMs");
    expect(without(listApiFacts(before), listApiFacts(today)).filter(isUnexplained)).toEqual([]);
    const isOldRoute = (field: string) => listApiFacts(before).has(field.replace(/ \S+$/, ""));
    expect(without(listRequiredFields(today), listRequiredFields(before)).filter(isOldRoute)).toEqual([]);
  });

  it("every documented service and CLI environment variable still appears in the code", () => {
    const pages = readAll(
      ["docs/service/*.md", "docs/cli.md", "docs/reference/{settings,service,cli}.md"],
      extractReleaseSources(commit),
    );
    const code = readAll("*.js", installed(""));
    const settings = [...new Set(pages.match(/(?<=^\| `)HOLDFAST_[A-Z_]+/gm))];
    expect(settings).toContain("HOLDFAST_API_KEY");
    expect(settings.filter((name) => !code.includes(name))).toEqual([]);
  });

  it("every npm script in the release's service guides still exists", () => {
    const pages = readAll(
      "docs/{,guides/}service/{README,deploy,operations}.md",
      extractReleaseSources(commit),
    );
    const scriptsIn = (file: string) => JSON.parse(readFileSync(installed(file), "utf8")).scripts;
    // Scripts from a clone and from the `holdfast init` template.
    const scripts = { ...scriptsIn("../package.json"), ...scriptsIn("template/package.json") };
    const named = [...pages.matchAll(/\bnpm run (?:-s )?([\w:]+)/g)].map(([, name = ""]) => name);
    expect(named.length).toBeGreaterThan(1);
    expect(named.filter((name) => !(name in scripts))).toEqual([]);
  });
});
