import { defineConfig } from "vitest/config";
import { writeScripts } from "../../scripts/lua/generate.ts";

writeScripts();

export default defineConfig({
  test: {
    root: import.meta.dirname,
    include: ["contract.ts"],
    reporters: ["tree"],
    // A thread ends with its process, and cannot write a key after the clean-up.
    pool: "threads",
    testTimeout: 60_000,
  },
});
