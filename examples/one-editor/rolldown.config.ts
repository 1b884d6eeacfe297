import { defineConfig } from "rolldown";

export default defineConfig({
  input: "page/main.tsx",
  platform: "browser",
  transform: { define: { "process.env.NODE_ENV": '"production"' } },
  // "use client" only matters to frameworks with server components.
  checks: { moduleLevelDirective: false },
  output: { file: "dist/main.js", minify: true },
});
