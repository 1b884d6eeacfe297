import { sourcesAt } from "../../docs/fault-injection/code-samples.ts";
import type { Project } from "./consumer-projects.ts";
import { PIN_DEPENDENCIES } from "./tool-versions.ts";

function sample(id: string): string {
  const [source] = sourcesAt(id);
  if (!source) throw new Error(`The manual has no sample with the ID "${id}".`);
  return source.code;
}

/** The manual's samples, and the code that their pages leave to the reader. */
const FILES = {
  "app/pay/route.ts": sample("next"),
  "app/checkout/route.ts": sample("double-click-form-data"),
  "app/buy/actions.ts": sample("double-click-create-once"),
  "app/buy/page.tsx": sample("double-click-page"),
  "app/buy/error.tsx": sample("double-click-error-page"),
  "app/orders/route.ts": sample("idempotency-ordering"),
  "app/cron/reminders/route.ts": sample("cron-vercel-route"),
  "app/cron/after/route.ts": `${sample("cron-vercel-after")}async function sendReminders() {}`,
  "app/cron/tasks/route.ts": sample("examples/next/app/cron/tasks/route.ts"),
  "app/cron/poll/route.ts": sample("examples/recipes/src/polling/vercel.ts"),
  "app/cron/tested/route.ts": sample("testing-cron-with-vercel-cron"),
  "app/cron/tested/mail.ts": sample("testing-cron-route"),
  "app/cron/tested/store.ts": sample("testing-rest-store"),
  "app/editor/actions.ts": sample("react-publish"),
  "app/editor/signed-in.tsx": sample("react-use-lock"),
  "app/editor/page.tsx": `import { publish } from "./actions";
    import { SignedIn } from "./signed-in";
    export default () => <SignedIn onSignOut={publish.bind(null, "42")} />;`,
  "app/locks/[...path]/service.ts": sample("browser-tab-lock-service"),
  "app/locks/[...path]/route.ts": `import app from "./service";
    export const POST = (request: Request) => app.fetch(request);`,
};

/** Generates a Next.js app with the default settings in the project's `web` folder, and adds the manual's samples. */
export async function createNextApp(project: Project, tarball: string): Promise<void> {
  // `--yes` would reuse a contributor's saved answers.
  project.env.XDG_CONFIG_HOME = project.folder;
  // The welcome page downloads fonts during the build, and `--empty` omits it.
  const generator = ["create-next-app@16.4.3", "web", "--yes", "--empty", "--skip-install", "--disable-git"];
  await project.run("npx", "--yes", ...generator);
  const npm = (...args: string[]) => project.run("npm", "--prefix=web", ...args);
  // The build doesn't use ESLint, which is slow to install.
  await npm("pkg", "delete", "devDependencies.eslint", "devDependencies.eslint-config-next");
  await npm("install", "--no-audit", PIN_DEPENDENCIES, tarball, "hono", "zod", "jose");
  for (const [path, code] of Object.entries(FILES)) await project.write({ [`web/${path}`]: code });
}
