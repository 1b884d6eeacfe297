import { defineConfig } from "vitest/config";

export default defineConfig({
  test: { root: import.meta.dirname, include: ["*.sample.ts"], setupFiles: ["../each-try.ts"], retry: 1 },
});
