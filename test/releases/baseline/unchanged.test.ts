import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { unchangedSince } from "./unchanged.ts";

const FILES = {
  "test/lock.test.ts": 'import "./support/fixture.ts"; import "../packages/lock.ts";',
  "test/page.test.ts": 'import "node:fs";',
  "test/example.test.ts": "await import(EXAMPLE);",
  "test/support/fixture.ts": 'import "./clock.ts";',
  "test/support/clock.ts": "",
  "packages/lock.ts": "",
};

/** Commits `FILES` to a new repository, and returns its path. */
function createRepository(): string {
  const root = mkdtempSync(join(tmpdir(), "holdfast-unchanged-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  const settings = ["user.name=test", "user.email=test@example.com", "commit.gpgsign=false"];
  const git = (...args: string[]) =>
    execFileSync("git", [...settings.flatMap((setting) => ["-c", setting]), ...args], {
      cwd: root,
      stdio: "pipe",
    });
  git("init");
  git("add", ".");
  git("commit", "--message=baseline");
  return root;
}

it.each([
  ["skips", "only the code under test", "packages/lock.ts"],
  ["runs", "the test itself", "test/lock.test.ts"],
  ["runs", "an indirectly imported helper", "test/support/clock.ts"],
])("the last-release check %s a test if %s has changed", (result, _, file) => {
  const root = createRepository();
  writeFileSync(join(root, file), "// edited");
  expect(unchangedSince("HEAD", root)(["test/lock.test.ts"])).toBe(result === "skips");
});

it("the last-release check runs a test that has been deleted", () => {
  const root = createRepository();
  rmSync(join(root, "test/lock.test.ts"));
  expect(unchangedSince("HEAD", root)(["test/lock.test.ts"])).toBe(false);
});

it.each([
  ["reads files", "test/page.test.ts"],
  ["imports a computed path", "test/example.test.ts"],
])("the last-release check runs an unchanged test if it %s", (_, file) => {
  expect(unchangedSince("HEAD", createRepository())([file])).toBe(false);
});
