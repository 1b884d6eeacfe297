import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

// Checks versions that `pnpm update -r --latest` silently bumps or skips.

const manifestIn = (folder: string) =>
  JSON.parse(readFileSync(new URL(`../../${folder}/package.json`, import.meta.url), "utf8"));

test.each([
  ["test", "ioredis", "the store supports it, and ioredis-6 is there for the newer one"],
  ["test", "redis", "the store supports it, and redis-6 is there for the newer one"],
  ["tools", "ioredis", "the figures of other lock libraries were measured with it"],
])("%s/package.json keeps %s at version 5", (folder, name, reason) => {
  const { dependencies, devDependencies } = manifestIn(folder);
  expect({ ...dependencies, ...devDependencies }[name], `put version 5 back: ${reason}`).toMatch(/^5\./);
});

test("test/runtimes/package.json pins the esbuild and workerd of Wrangler 3.66, the oldest supported version", () => {
  expect(manifestIn("test/runtimes").dependencies).toMatchObject({
    "esbuild-oldest": "npm:esbuild@0.17.19",
    "workerd-oldest": "npm:workerd@1.20240718.0",
  });
});

test("packageManager in package.json matches the installed pnpm version", () => {
  expect(manifestIn(".").packageManager).toBe(`pnpm@${manifestIn("node_modules/pnpm").version}`);
});
