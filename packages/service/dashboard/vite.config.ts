import { fileURLToPath } from "node:url";
import type { UserConfig } from "vite";

const root = fileURLToPath(new URL("site", import.meta.url));

/** This file must import only types from dependencies, because `npm start` builds the site without installing them. */
export default {
  root,
  // Relative, because a reverse proxy may mount the service under a subpath.
  base: "./",
  publicDir: false,
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  build: {
    outDir: fileURLToPath(new URL("dist/site", import.meta.url)),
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
