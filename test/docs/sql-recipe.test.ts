import { afterEach, expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";

const startBank = await loadRecipe("examples/recipes/src/fenced-writes/sqlite-deposit.ts", {
  runs: "in turn",
  call: undefined,
});

/** The size of each type in PostgreSQL and MySQL. SQLite stores 64 bits in either, so it can't show an overflow. */
const BITS: Record<string, number> = { INTEGER: 32, BIGINT: 64 };

onEveryEngine("the SQL transaction guide's sample", (f) => {
  afterEach(() => void vi.unstubAllEnvs());

  it("stores a fencing token that fits its column if the table is created in PostgreSQL or MySQL", async () => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    const { db } = await startBank({ modules: {}, globals: { console: { log() {} } } });
    const { type } = db.prepare("SELECT type FROM pragma_table_info('accounts') WHERE name = 'fence'").get();
    const { fence, balance } = db.prepare("SELECT fence, balance FROM accounts").get();
    expect(balance).toBe(20);
    expect(fence).toBeLessThan(2 ** ((BITS[type] ?? 0) - 1));
  });
});
