import { defineConfig } from "vitest/config";
import { writeScripts } from "../../scripts/lua/generate-script-modules.ts";

writeScripts();

export default defineConfig({
  test: {
    root: import.meta.dirname,
    include: ["store-contract.ts"],
    reporters: ["tree"],
    // Threads exit with their process, so they can't write keys after cleanup.
    pool: "threads",
    // The longest test makes over 100 requests in a row.
    testTimeout: 120_000,
    // A probe must time out before its hook does, or the next test would start.
    hookTimeout: 30_000,
  },
});
