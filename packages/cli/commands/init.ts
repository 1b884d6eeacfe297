import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Command } from "commander";
import { EXIT, Failure } from "../failures-and-exit-codes.ts";
import { print } from "../output/terminal-text.ts";
import { buildWorkerFiles } from "../scaffold-worker-project.ts";

const HELP_TEXT = `
Run this command in a directory where the holdfast package is installed. It adds entries to package.json and
.gitignore, and doesn't overwrite existing files.
`;

/**
 * Must be JSON, because wrangler lets the shell's variables override those in a dotenv file. The name matches
 * `.dev.vars*`, which Cloudflare's templates already keep out of Git.
 */
const SECRETS_FILE = ".dev.vars.production.json";
/** Wrangler skips null values, so deploying an unfilled file can't replace a live secret. */
const UNFILLED_SECRETS = {
  UPSTASH_REDIS_REST_URL: null,
  UPSTASH_REDIS_REST_TOKEN: null,
  HOLDFAST_API_KEY: null,
};

const NEXT_STEPS = `
Try it with a local database:
  npm run dev              then open http://localhost:8787 and sign in with the HOLDFAST_API_KEY from .dev.vars

To deploy it, replace each null in ${SECRETS_FILE} with a value in double quotes:
  node -p "crypto.randomUUID()"     prints a new key for HOLDFAST_API_KEY
  npx wrangler deploy --secrets-file ${SECRETS_FILE}`;

export function initCommand(parent: Command): void {
  parent
    .command("init")
    .description("scaffold the lock service as a Cloudflare Worker in the current directory")
    .option("--no-install", "skip installing wrangler and the Worker's dependencies")
    .addHelpText("after", HELP_TEXT)
    .action(({ install }: { install: boolean }) => {
      const files = buildWorkerFiles(process.cwd());
      if (!existsSync(SECRETS_FILE))
        files.set(SECRETS_FILE, `${JSON.stringify(UNFILLED_SECRETS, undefined, 2)}\n`);
      for (const [path, text] of files) {
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, text, [".dev.vars", SECRETS_FILE].includes(path) ? { mode: 0o600 } : {});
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
