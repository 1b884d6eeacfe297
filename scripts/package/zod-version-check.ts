import type { Plugin } from "rolldown";

const CHECKED = "\0checked-zod";

const TOO_OLD =
  "holdfast/hono and holdfast/protocol need zod 4, but an older version is installed. Install zod@4, or run the lock " +
  "service on its own with `npx holdfast serve`, which doesn't need zod.";

/**
 * Adds a zod version check to the entry points that use the user's copy of zod. Declaring a version range in
 * package.json would block installation in every zod 3 project, even though most of them never import these entry
 * points. The check wraps the zod import, so it runs before any bundled library uses zod at load time.
 */
export const usersZod: Plugin = {
  name: "users-zod",
  resolveId(id, importer) {
    if (id !== "zod") return null;
    return importer === CHECKED ? { id, external: true } : CHECKED;
  },
  load(id) {
    if (id !== CHECKED) return null;
    return `
      import { z as installed } from "zod";
      function checked() {
        if (installed.core === undefined) throw new Error(${JSON.stringify(TOO_OLD)});
        return installed;
      }
      export const z = /* @__PURE__ */ checked();`;
  },
};
