import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { bundleApp } from "../support/bundle-app.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { startWorkerd } from "../support/workerd.ts";

it("in a Worker, a lock call doesn't hang after background releases finish out of order", async () => {
  const code = await bundleApp(join(import.meta.dirname, "background-releases-worker.ts"));
  const worker = await startWorkerd({
    name: "releases",
    modules: new Map([["index.js", code]]),
    compatibility: await deployedCompatibility(),
  });
  onTestFinished(() => worker.stop());
  const ask = async (path: string) => (await fetch(`${worker.url}/${path}`)).text();
  for (const path of ["start/first", "start/second", "end/second", "end/first"]) await ask(path);
  expect(await ask("call")).toBe('["second","first"]');
});
