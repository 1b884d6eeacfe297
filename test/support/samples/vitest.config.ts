import { defineConfig } from "vitest/config";
import { NIGHTLY_TAG } from "../all-tests.ts";

export default defineConfig({
  test: {
    root: import.meta.dirname,
    include: ["*.sample.ts"],
    setupFiles: ["../isolate-test-attempts-hook.ts"],
    tags: [NIGHTLY_TAG],
    retry: 1,
  },
});
