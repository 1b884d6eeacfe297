import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Command } from "commander";
import { EXIT, Failure } from "../failure.ts";
import { print } from "../output/text.ts";
import { planWorkerProject } from "../worker-project.ts";

const HELP = `
Run it in a folder in which the package holdfast is installed. It adds to package.json and .gitignore, and replaces no
file.
`;

const NEXT_STEPS = `
Try it, with a database on this machine. Wrangler needs Node 22 or newer.
  npm run dev              then open http://localhost:8787 and sign in with HOLDFAST_API_KEY of .dev.vars

Deploy it:
  cp .dev.vars.example secrets.env     then fill in your database and a new key
  npx wrangler deploy --secrets-file secrets.env`;

/** `holdfast init`: scaffolds the lock service as a Cloudflare Worker. */
export function initCommand(parent: Command): void {
  parent
    .command("init")
    .description("write the lock service as a Cloudflare Worker into this folder")
    .option("--no-install", "do not install wrangler and the Worker's libraries")
    .addHelpText("after", HELP)
    .action(({ install }: { install: boolean }) => {
      for (const [path, text] of planWorkerProject(process.cwd())) {
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, text, path === ".dev.vars" ? { mode: 0o600 } : {});
        print(`wrote ${path}`);
      }
      if (install) installLibraries();
      print(NEXT_STEPS);
    });
}

/** Uses the package manager that launched this command. */
function installLibraries(): void {
  const [manager = "npm"] = /^(?:pnpm|yarn|bun)\b/.exec(process.env.npm_config_user_agent ?? "") ?? [];
  const { status } = spawnSync(manager, ["install"], {
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  if (status !== 0)
    throw new Failure(
      EXIT.unavailable,
      `The project is written, but "${manager} install" failed. Run it again.`,
    );
}
