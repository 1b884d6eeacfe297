import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { watch } from "chokidar";
import { writeScripts } from "./generate.ts";
import { FOLDERS, SDK } from "./sources.ts";

/** Links the Lua again after each change, for as long as this process runs. */
export function watchScripts(): void {
  const [scriptsOfLocks = ""] = writeScripts();
  watch(Object.values(FOLDERS), { cwd: fileURLToPath(SDK), ignoreInitial: true }).on("all", (_, path) => {
    if (!path.endsWith(".lua")) return;
    try {
      writeScripts();
    } catch (error) {
      console.error(String(error));
      // This text does not compile, so wrangler holds all requests and does not serve the earlier Lua.
      writeFileSync(scriptsOfLocks, `The Lua does not link. ${error}\n`);
    }
  });
}
