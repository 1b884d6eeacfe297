import { expect, test } from "vitest";
import manifest from "../package.json" with { type: "json" };

// `pnpm update -r --latest` moves these too, and all other tests would pass without trying version 5 any more.
test.each(["ioredis", "redis"] as const)(
  "the tests have version 5 of %s, which the stores support",
  (name) => {
    const advice = `keep ${name} at 5 in test/package.json, and update ${name}-6 there instead`;
    expect(manifest.devDependencies[name], advice).toMatch(/^5\./);
  },
);
