import { readFileSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { blocksOf } from "./markdown.ts";
import { modulesOf } from "./page-modules.ts";

// People copy examples from several pages into one application, so these run beside each other, as printed.

const { write } = modulesOf([]);

/** The snippet of a guide that defines this function, as a module that exports it. */
function moduleWith(guide: string, name: string): string {
  const page = `docs/guides/${guide}.md`;
  const snippets = blocksOf("test", page, readFileSync(new URL(`../../${page}`, import.meta.url), "utf8"));
  const snippet = snippets.find(({ code }) => code.includes(`function ${name}(`));
  if (!snippet) throw new Error(`${page} has no function ${name}`);
  return write(`${name}.ts`, `${snippet.code}\nexport { ${name} };\n`);
}

onEveryEngine("the guides' transfer and withdrawal", (f) => {
  it("do not overdraw an account together", async () => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    onTestFinished(() => {
      vi.unstubAllEnvs();
      log.mockRestore();
    });
    const { transfer } = await import(`${moduleWith("transactions", "transfer")}?${f.name()}`);
    const { withdraw } = await import(`${moduleWith("update", "withdraw")}?${f.name()}`);
    for (let round = 0; round < 5; round++) {
      await f.gateway.command("SET", "funds:ada", 100);
      const results = await Promise.all([withdraw("ada", 70), transfer("ada", "bob", 70)]);
      expect([results.sort(), await f.gateway.command("GET", "funds:ada")]).toEqual([[false, true], "30"]);
    }
  });
});
