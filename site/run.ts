import { rmSync, watch } from "node:fs";
import { join } from "node:path";
import { exit } from "node:process";
import { parseArgs } from "node:util";
import { build, createServer } from "vitepress";
import { PAGES, ROOT, SITE } from "./pages/folders.ts";
import { writeManual } from "./pages/manual.ts";

// `npm run docs` serves the site with live reload. `npm run docs -- build` writes it to `site/dist`.

const USAGE = `Run \`npm run docs\` or \`npm run docs -- --port 4000\` to serve the site,
or \`npm run docs -- build\` to write it to site/dist.`;

const { command, port } = readArguments();
rmSync(PAGES, { recursive: true, force: true });
writeManual();
if (command === "build") await build(SITE);
else await serve();

function readArguments(): { command: string; port?: number } {
  try {
    const { positionals, values } = parseArgs({
      allowPositionals: true,
      options: { port: { type: "string" } },
    });
    const command = positionals.join(" ") || "serve";
    if (!["serve", "build"].includes(command)) throw new Error(`There is no command "${command}".`);
    if (values.port === undefined) return { command };
    if (command === "build") throw new Error("A build has no port.");
    const port = Number(values.port);
    if (!Number.isInteger(port) || port < 1 || port > 65_535)
      throw new Error("The port must be a number from 1 to 65535.");
    return { command, port };
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`);
    return exit(2);
  }
}

async function serve(): Promise<void> {
  // Without `strictPort`, Vite uses the next port if the requested one is busy.
  const server = await createServer(SITE, port === undefined ? {} : { port, strictPort: true });
  await server.listen();
  server.printUrls();
  watch(join(ROOT, "docs"), { recursive: true }, () => {
    try {
      writeManual();
    } catch (error) {
      // A page being edited may temporarily have a dead link.
      console.error((error as Error).message);
    }
  });
}
