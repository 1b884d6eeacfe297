import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { listLuaFiles, readFile, SDK } from "./lua/source-files.ts";

// `npm run check:lua` checks the Lua files with StyLua and luacheck. `--write` formats them.

const MAX_COLUMNS = 110;
const GLOBALS = ["redis", "KEYS", "ARGV", "cjson"];

const stylua = createRequire(new URL("../tools/", import.meta.url))("@johnnymorganz/stylua");

function format(lua: string): string {
  const config = stylua.Config.new();
  config.syntax = stylua.LuaVersion.Lua51;
  config.column_width = MAX_COLUMNS;
  config.indent_type = stylua.IndentType.Spaces;
  config.indent_width = 2;
  config.quote_style = stylua.QuoteStyle.AutoPreferSingle;
  config.collapse_simple_statement = stylua.CollapseSimpleStatement.ConditionalOnly;
  return stylua.formatCode(lua, config, undefined, stylua.OutputVerification.Full);
}

function checkFormat(path: string): void {
  const formatted = format(readFile(path));
  if (formatted === readFile(path)) return;
  if (process.argv.includes("--write")) {
    writeFileSync(new URL(path, SDK), formatted);
    return;
  }
  console.error(`packages/sdk/${path} is not formatted. Run \`node scripts/check-lua.ts --write\`.`);
  process.exitCode = 1;
}

function lint(paths: readonly string[]): void {
  const options = ["--quiet", "--no-config", "--std", "lua51", "--max-line-length", String(MAX_COLUMNS)];
  const { error, status } = spawnSync("luacheck", [...paths, ...options, "--read-globals", ...GLOBALS], {
    cwd: fileURLToPath(SDK),
    stdio: "inherit",
  });
  if (error) console.error("luacheck is not installed. Run `node scripts/system-packages.ts lua-check`.");
  if (status !== 0) process.exitCode = 1;
}

const paths = listLuaFiles();
for (const path of paths) checkFormat(path);
lint(paths);
