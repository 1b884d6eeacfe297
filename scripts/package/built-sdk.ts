import { posix } from "node:path";
import type { Plugin } from "rolldown";
import { fileOf } from "./entries.ts";

/** Makes a build import the SDK's ES modules in `dist`, so that it needs no copy of them. */
export const builtSdk: Plugin = {
  name: "built-sdk",
  resolveId: (id) =>
    /^@holdfast\/sdk(\/|$)/.test(id) ? { id, external: true, moduleSideEffects: false } : null,
  // The path depends on the folder of the importing file, which is only known here.
  renderChunk: (code, { fileName }) =>
    code.replace(/(?<=from |import\()"@holdfast\/sdk([\w/-]*)"/g, (_, subpath) => {
      const dist = posix.relative(posix.dirname(fileName), ".") || ".";
      return `"${dist}/${fileOf(`.${subpath}`)}.js"`;
    }),
};
