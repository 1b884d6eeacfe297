// Runs `wrangler dev`. If .dev.vars points to a local database, also starts that database, which loses its data on
// exit.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { startGateway } from "holdfast/gateway";

// Git ignores .dev.vars, so a fresh clone doesn't have one.
if (!existsSync(".dev.vars")) {
  console.error(".dev.vars is missing. Copy .dev.vars.example to .dev.vars and set HOLDFAST_API_KEY.");
  process.exit(1);
}
const settings = readFileSync(".dev.vars", "utf8");
const port = /^UPSTASH_REDIS_REST_URL="?http:\/\/(?:127\.0\.0\.1|localhost):(\d+)/m.exec(settings)?.[1];
const token = /^UPSTASH_REDIS_REST_TOKEN="?([^"\s]+)/m.exec(settings)?.[1];
const gateway = port && token ? await startDatabase(Number(port), token) : undefined;

// Ignore Ctrl-C here. wrangler receives it too, and this script stops after wrangler exits.
process.on("SIGINT", () => {});
const wrangler = spawn("wrangler", ["dev", ...process.argv.slice(2)], {
  stdio: "inherit",
  shell: process.platform === "win32",
});
process.on("SIGTERM", () => wrangler.kill());
const [exitCode] = await once(wrangler, "exit");
await gateway?.close();
process.exit(exitCode ?? 1);

async function startDatabase(port, token) {
  try {
    return await startGateway({ port, tokens: token });
  } catch (error) {
    if (error.code !== "EADDRINUSE") throw error;
    console.log(`Port ${port} is in use, so the Worker will use the database already running on it.`);
  }
}
