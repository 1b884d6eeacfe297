// `npm run setup` installs the workspace and links the Lua scripts. Other tasks run it first.
import { install, run } from "./workspace.mjs";

await install("workspace");
run("node", "scripts/lua.ts");
