import { readFileSync } from "node:fs";
import { decode, encode } from "@jridgewell/sourcemap-codec";
import type { Plugin } from "rolldown";

/**
 * Preserves declaration maps through bundling, so editors in this workspace can jump from the Worker or an example to
 * the source. The maps aren't packed.
 *
 * @param declarationDir - The compiler's declaration output folder.
 */
export function declarationMaps(declarationDir: string): Plugin {
  return {
    name: "declaration-maps",
    load: (id) =>
      id.startsWith(declarationDir)
        ? { code: readFileSync(id, "utf8"), map: readFileSync(`${id}.map`, "utf8") }
        : null,
    generateBundle(_, files) {
      for (const file of Object.values(files)) {
        if (file.type !== "asset" || !file.fileName.endsWith(".map")) continue;
        const map = JSON.parse(String(file.source));
        // Drop the mappings at column 0. The bundler maps a declaration's start to the previous source file, so
        // TypeScript 7 would open the wrong file.
        const lines = decode(map.mappings).map((line) => line.filter(([column]) => column > 0));
        file.source = JSON.stringify({ ...map, mappings: encode(lines) });
      }
    },
  };
}
