import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { watch } from "chokidar";
import { writeScripts } from "./generate-script-modules.ts";
import { FOLDERS, SDK } from "./source-files.ts";

export function watchScripts(): void {
  const [lockScriptsFile = ""] = writeScripts();
  watch(Object.values(FOLDERS), { cwd: fileURLToPath(SDK), ignoreInitial: true }).on("all", (_, path) => {
    if (!path.endsWith(".lua")) return;
    try {
      writeScripts();
    } catch (error) {
      console.error(String(error));
      // Write invalid code so Wrangler holds requests instead of serving stale Lua.
      writeFileSync(lockScriptsFile, `Failed to link the Lua scripts. ${error}\n`);
    }
  });
}
