// Runs before `pnpm dev` to create .dev.vars, which Git ignores.
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";

if (!existsSync(".dev.vars")) {
  const key = `HOLDFAST_API_KEY=${randomBytes(24).toString("base64url")}`;
  const settings = readFileSync(".dev.vars.example", "utf8").replace(/^HOLDFAST_API_KEY=$/m, key);
  writeFileSync(".dev.vars", settings, { mode: 0o600 });
}
console.log("Sign in to the dashboard with the HOLDFAST_API_KEY in apps/worker/.dev.vars.");
