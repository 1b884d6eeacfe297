import { readFileSync } from "node:fs";
import { decode, encode } from "@jridgewell/sourcemap-codec";
import type { Plugin } from "rolldown";

/**
 * Carries the compiler's maps through the bundling. With them, an editor in this workspace goes from the Worker or an
 * example to the source. They are not packed.
 *
 * @param declared - The folder of the compiler's declarations.
 */
export function declarationMaps(declared: string): Plugin {
  return {
    name: "declaration-maps",
    load: (id) =>
      id.startsWith(declared)
        ? { code: readFileSync(id, "utf8"), map: readFileSync(`${id}.map`, "utf8") }
        : null,
    generateBundle(_, files) {
      for (const file of Object.values(files)) {
        if (file.type !== "asset" || !file.fileName.endsWith(".map")) continue;
        const map = JSON.parse(String(file.source));
        // The bundler maps the start of a declaration to the file before it, and TypeScript 7 would open that one.
        const lines = decode(map.mappings).map((line) => line.filter(([column]) => column > 0));
        file.source = JSON.stringify({ ...map, mappings: encode(lines) });
      }
    },
  };
}
