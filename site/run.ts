import { watch } from "node:fs";
import { join } from "node:path";
import { argv, exit } from "node:process";
import { build, createServer } from "vitepress";
import { ROOT, SITE } from "./pages/folders.ts";
import { writeManual } from "./pages/manual.ts";
import { writeReference } from "./pages/reference.ts";

// `npm run docs` serves the site, and shows each change of a page. `npm run docs -- build` writes it to `site/dist`.

const [command = "serve", ...rest] = argv.slice(2);
if (!["serve", "build"].includes(command) || rest.length > 0) {
  console.error("Run `npm run docs` to serve the site, or `npm run docs -- build` to write it to site/dist.");
  exit(2);
}

const reference = await writeReference();
writeManual(reference);
if (command === "build") await build(SITE);
else await serve();

async function serve(): Promise<void> {
  const server = await createServer(SITE);
  await server.listen();
  server.printUrls();
  watch(join(ROOT, "docs"), { recursive: true }, () => {
    try {
      writeManual(reference);
    } catch (error) {
      // A page that is being written may have a dead link for a while.
      console.error((error as Error).message);
    }
  });
}
