import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync, Visitor } from "rolldown/utils";
import { expect, test } from "vitest";
import { findSuperlinearRun } from "../support/regex-growth.ts";

// Times every regex literal on long runs of characters. Patterns that are built at run time need tests of their own.

const ROOT = join(import.meta.dirname, "../..");

/** Patterns that are superlinear but never see a long text from a user, by the start of their source. */
const EXEMPT_PATTERNS: Readonly<Record<string, string>> = {
  "[NX]X.* IF": "It reads the names of at most 1,000 options.",
  "\\}(.*:)?:fence$": "A guarded key has at most 512 characters.",
  "(jan|feb|": "An event's time has at most 128 characters.",
  "[\\da-f]{8}(-[\\da-f]{4}){3}|": "An event's time has at most 128 characters.",
  "(\\d+)-(\\d+)\\/(\\d+)": "A schedule has at most 256 characters.",
  "(?=(?:\\d{3})+$)": "It reads a fencing token.",
  "\\{(.+?)\\}": "It reads the doctor's own keys.",
  "\\s*\\n\\s*": "It reads the gateway's own Lua.",
  ":(\\w+)(?:\\{": "It reads the service's own routes.",
  "(?:permissions|can't).*?": "It reads the database's NOPERM errors, which match at the first try.",
  "Exceeded allowed .* free tier": "It reads Cloudflare's own errors.",
};

function findPatterns(file: string): { file: string; pattern: RegExp }[] {
  const patterns: RegExp[] = [];
  new Visitor({
    Literal(node) {
      if ("regex" in node && /[*+]|,\}/.test(node.regex.pattern))
        patterns.push(new RegExp(node.regex.pattern, node.regex.flags));
    },
  }).visit(parseSync(file, readFileSync(join(ROOT, file), "utf8")).program);
  return patterns.map((pattern) => ({ file, pattern }));
}

const patterns = execFileSync("git", ["ls-files", "packages", "apps", "examples"], { cwd: ROOT })
  .toString()
  .split("\n")
  .filter((file) => /\.(tsx?|m?js)$/.test(file) && !file.includes(".test."))
  .flatMap(findPatterns);
const exemptStarts = Object.keys(EXEMPT_PATTERNS);

test.each([/\/+$/, /^"+|"+$/g, /^Bearer +(.+)$/, /(?:key|token)\b\S*\s/])(
  "the search finds a slow text for the quadratic pattern %s",
  async (pattern) => expect(await findSuperlinearRun(pattern)).toBeDefined(),
);

test("every exemption names exactly one pattern", () => {
  const countUses = (start: string) =>
    patterns.filter(({ pattern }) => pattern.source.startsWith(start)).length;
  expect(exemptStarts.filter((start) => countUses(start) !== 1)).toEqual([]);
});

test("patterns take linear time on long runs of characters", { timeout: 300_000 }, async () => {
  const slowPatterns: object[] = [];
  for (const found of patterns) {
    if (exemptStarts.some((start) => found.pattern.source.startsWith(start))) continue;
    const slowRun = await findSuperlinearRun(found.pattern);
    if (slowRun) slowPatterns.push({ ...found, slowRun });
  }
  expect(slowPatterns, "rewrite each pattern, or limit its input's length and exempt it").toEqual([]);
});
