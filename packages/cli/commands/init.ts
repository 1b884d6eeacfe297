import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Command } from "commander";
import { EXIT, Failure } from "../failures-and-exit-codes.ts";
import { print } from "../output/terminal-text.ts";
import { buildWorkerFiles } from "../scaffold-worker-project.ts";

const HELP_TEXT = `
Run this command in a directory where the holdfast package is installed. It adds entries to package.json and
.gitignore, and doesn't overwrite existing files.
`;

const NEXT_STEPS = `
Try it with a local database (Wrangler requires Node 22 or newer):
  npm run dev              then open http://localhost:8787 and sign in with the HOLDFAST_API_KEY from .dev.vars

Deploy it:
  cp .dev.vars.example secrets.env     then fill in your database credentials and a new API key
  npx wrangler deploy --secrets-file secrets.env`;

export function initCommand(parent: Command): void {
  parent
    .command("init")
    .description("scaffold the lock service as a Cloudflare Worker in the current directory")
    .option("--no-install", "skip installing wrangler and the Worker's dependencies")
    .addHelpText("after", HELP_TEXT)
    .action(({ install }: { install: boolean }) => {
      for (const [path, text] of buildWorkerFiles(process.cwd())) {
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, text, path === ".dev.vars" ? { mode: 0o600 } : {});
        print(`wrote ${path}`);
      }
      if (install) installDependencies();
      print(NEXT_STEPS);
    });
}

/** Uses the package manager that launched this command. */
function installDependencies(): void {
  const [packageManager = "npm"] = /^(?:pnpm|yarn|bun)\b/.exec(process.env.npm_config_user_agent ?? "") ?? [];
  const { status } = spawnSync(packageManager, ["install"], {
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  if (status !== 0)
    throw new Failure(
      EXIT.unavailable,
      `The project was created, but "${packageManager} install" failed. Run the install again.`,
    );
}
