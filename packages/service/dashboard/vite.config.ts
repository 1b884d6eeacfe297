import { join } from "node:path";
import type { UserConfig } from "vite";

const root = join(import.meta.dirname, "site");

/** This file must import only types from dependencies, because `npm start` builds the site without installing them. */
export default {
  root,
  // Relative, because a reverse proxy may mount the service under a subpath.
  base: "./",
  publicDir: false,
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  build: {
    outDir: join(import.meta.dirname, "dist/site"),
    emptyOutDir: true,
    target: "es2022",
    // The Content-Security-Policy blocks inline scripts and styles.
    assetsInlineLimit: 0,
    modulePreload: false,
    rolldownOptions: {
      input: { dashboard: `${root}/index.html`, docs: `${root}/docs.html` },
    },
  },
} satisfies UserConfig;
