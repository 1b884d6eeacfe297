import { defineConfig } from "vitest/config";

export default defineConfig({
  test: {
    root: import.meta.dirname,
    include: ["*.sample.ts"],
    setupFiles: ["../isolate-test-attempts-hook.ts"],
    retry: 1,
  },
});
