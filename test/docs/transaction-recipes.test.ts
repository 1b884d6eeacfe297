import { readFileSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { ROOT } from "./fault-injection/code-samples.ts";
import { blocksOf } from "./markdown-code-blocks.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// People copy examples from multiple pages into one app, so these run together, verbatim.

const { write } = writePageModules([]);

function blocksIn(guide: string) {
  const page = `docs/guides/${guide}.md`;
  const text = readFileSync(new URL(`../../${page}`, import.meta.url), "utf8");
  return [...blocksOf("test", page, text), ...blocksOf("app", page, text)];
}

/** Returns a module that exports `name`: an example file, or the guide's snippet that defines it. */
function moduleWith(guide: string, name: string): string {
  if (guide.endsWith(".ts")) return `${ROOT}/examples/recipes/src/${guide}`;
  const snippet = blocksIn(guide).find(({ code }) => code.includes(`function ${name}(`));
  if (!snippet) throw new Error(`${guide}.md has no function ${name}`);
  const isExported = snippet.code.includes(`export async function ${name}(`);
  return write(`${name}.ts`, isExported ? snippet.code : `${snippet.code}\nexport { ${name} };\n`);
}

onEveryEngine("the guides' update and transaction samples", (f) => {
  async function load(guide: string, name: string) {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    onTestFinished(() => {
      vi.unstubAllEnvs();
      log.mockRestore();
    });
    return (await import(`${moduleWith(guide, name)}?${f.name()}`))[name];
  }

  it("don't overdraw an account if an update and a transfer run concurrently", async () => {
    const transfer = await load("transactions", "transfer");
    async function withdraw(user: string, cents: number) {
      let isCovered = false;
      await f.client().locks.update(`funds:${user}`, (funds) => {
        isCovered = Number(funds) >= cents;
        return isCovered ? String(Number(funds) - cents) : undefined;
      });
      return isCovered;
    }
    for (let round = 0; round < 5; round++) {
      await f.gateway.command("SET", "funds:ada", 100);
      const results = await Promise.all([withdraw("ada", 70), transfer("ada", "bob", 70)]);
      expect([results.sort(), await f.gateway.command("GET", "funds:ada")]).toEqual([[false, true], "30"]);
    }
  });

  it.each([19.5, -10, 0, Number.NaN])(
    "reject the amount %d because it isn't a positive integer",
    async (cents) => {
      const transfer = await load("transactions", "transfer");
      const credit = await load("transactions", "credit");
      await f.gateway.command("MSET", "funds:ada", 100, "funds:bob", 100);
      await expect(transfer("ada", "bob", cents)).rejects.toThrow("positive integer");
      await expect(credit("ada", f.name(), cents)).rejects.toThrow("positive integer");
      expect(await f.gateway.command("MGET", "funds:ada", "funds:bob")).toEqual(["100", "100"]);
    },
  );

  it.each([
    ["update", "addToCart", [undefined, "book"]],
    ["quota/may-export.ts", "mayExport", [undefined]],
    ["checkout/slots.ts", "free", [undefined, "ada"]],
    ["checkout/slots.ts", "freeAll", [undefined]],
    ["transactions", "transfer", ["ada", undefined, 1]],
    ["transactions", "credit", ["ada", undefined, 1]],
    ["transactions", "book", ["12A", undefined]],
    ["attempt-limit/may-try.ts", "mayTry", [undefined]],
    ["migrating/README", "welcome", [undefined]],
  ])("reject a missing ID (guide %s, function %s)", async (guide, name, args) => {
    await expect((await load(guide, name))(...args)).rejects.toThrow("required");
  });

  it.each([
    ["update", "addToCart", ["ID", "book"], "cart:ID"],
    ["quota/may-export.ts", "mayExport", ["ID"], "exports:ID"],
    ["checkout/slots.ts", "hold", ["ID", "ada"], "holder-of:ID"],
    ["attempt-limit/may-try.ts", "mayTry", ["ID"], "tries:ID"],
    ["transactions", "transfer", ["ada", "ID", 1], "funds:ID"],
    ["transactions", "credit", ["ada", "ID", 1], "credited:ID"],
    ["transactions", "book", ["ID", "ada"], "seat:ID"],
  ])(
    "use plain keys in production and their own in staging (guide %s, function %s)",
    async (guide, name, args, key) => {
      for (const [namespace, prefix] of [
        ["", ""],
        ["holdfast", ""],
        ["staging", "staging:"],
      ]) {
        const id = f.name();
        vi.stubEnv("HOLDFAST_NAMESPACE", namespace);
        const call = await load(guide, name);
        await call(...args.map((arg) => (arg === "ID" ? id : arg)));
        const plainKey = key.replace("ID", id);
        expect(await f.gateway.command("KEYS", `*${plainKey}`)).toEqual([prefix + plainKey]);
      }
    },
  );

  it("allow a user two exports, and then none", async () => {
    const [mayExport, user] = [await load("quota/may-export.ts", "mayExport"), f.name()];
    expect([await mayExport(user), await mayExport(user), await mayExport(user)]).toEqual([
      true,
      true,
      false,
    ]);
  });

  it("never credit a payment twice, no matter where the Redis script is interrupted", async () => {
    const credit = await load("transactions", "credit");
    const outcomes = new Set<string>();
    for (let afterCalls = 0; afterCalls < 30; afterCalls++) {
      const [user, payment] = [f.name(), f.name()];
      const when = (request: unknown) => JSON.stringify(request).includes("started");
      f.gateway.faults.inject({ action: "stop-script", afterCalls, when });
      await credit(user, payment, 10).catch(() => {});
      f.gateway.faults.clear();
      const retry = await credit(user, payment, 10).catch(({ message }: Error) => message);
      const isInterrupted = String(retry).includes("interrupted");
      outcomes.add(
        `${isInterrupted ? "interrupted" : "done"}: ${await f.gateway.command("GET", `funds:${user}`)}`,
      );
    }
    expect([...outcomes].sort()).toEqual(["done: 10", "interrupted: 10", "interrupted: null"]);
  });
});
