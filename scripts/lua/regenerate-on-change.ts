import { watch, writeFileSync } from "node:fs";
import { writeScripts } from "./generate-script-modules.ts";
import { FOLDERS, SDK } from "./source-files.ts";

export function watchScripts(): void {
  const [lockScriptsFile = ""] = writeScripts();
  function regenerate(): void {
    try {
      writeScripts();
    } catch (error) {
      console.error(String(error));
      // Write invalid code so Wrangler holds requests instead of serving stale Lua.
      writeFileSync(lockScriptsFile, `Failed to link the Lua scripts. ${error}\n`);
    }
  }
  for (const folder of Object.values(FOLDERS))
    watch(
      new URL(`${folder}lua`, SDK),
      { recursive: true },
      (_, file) => file?.endsWith(".lua") && regenerate(),
    );
}
