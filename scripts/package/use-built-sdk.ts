import { posix } from "node:path";
import type { Plugin } from "rolldown";
import { distPathOf } from "./entries.ts";

/** Imports the SDK's ES modules from `dist` instead of bundling a copy. */
export const builtSdk: Plugin = {
  name: "built-sdk",
  resolveId: (id) =>
    /^@holdfast\/sdk(\/|$)/.test(id) ? { id, external: true, moduleSideEffects: false } : null,
  // The path depends on the importing file's folder, which is only known here.
  renderChunk: (code, { fileName }) =>
    code.replace(/(?<=from |import\()"@holdfast\/sdk([\w/-]*)"/g, (_, subpath) => {
      const dist = posix.relative(posix.dirname(fileName), ".") || ".";
      return `"${dist}/${distPathOf(`.${subpath}`)}.js"`;
    }),
};
