import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type OutputOptions, type RolldownOptions, rolldown } from "rolldown";
import { installPackage } from "../support/install-package.ts";
import { tempFolder } from "../support/temp-folder.ts";

/** An app with the packages installed as published, plus its bundles. */
export interface App extends Disposable {
  readonly folder: string;
  /** A script that imports the installed packages. */
  readonly program: string;
  /** The Worker's modules by path, main module first. */
  readonly worker: ReadonlyMap<string, string>;
  /** The folder of modules for a web page that loads `global.js`. */
  readonly page: string;
  /** A single script without imports. */
  readonly script: string;
}

/** The Redis clients that the adapters support. */
const REDIS_CLIENTS = ["@upstash/redis", "ioredis", "redis"];

/** Requires the packages to be built first. */
export async function buildApp(): Promise<App> {
  const { path: folder, remove } = tempFolder("runtimes");
  try {
    await installPackage(folder);
    // Link the latest client versions, which are installed in this folder.
    for (const name of REDIS_CLIENTS) {
      mkdirSync(dirname(join(folder, "node_modules", name)), { recursive: true });
      symlinkSync(join(import.meta.dirname, "node_modules", name), join(folder, "node_modules", name));
    }
    writeFileSync(
      join(folder, "package.json"),
      JSON.stringify({ name: "app", private: true, type: "module" }),
    );

    // Only strips types. Package imports stay external.
    const source = join(folder, "source");
    const input = ["process", "worker", "global"].map((host) =>
      join(import.meta.dirname, "hosts", `${host}.ts`),
    );
    await bundle({ input, external: (id) => /^[@\w]/.test(id) }, { dir: source });

    const worker = join(folder, "worker");
    const conditionNames = ["workerd", "worker", "browser", "import", "default"];
    await bundle({ input: join(source, "worker.js"), resolve: { conditionNames } }, { dir: worker });
    const page = join(folder, "page");
    await bundle({ input: join(source, "global.js"), platform: "browser" }, { dir: page });
    const script = join(folder, "script", "global.js");
    const singleFileOutput = { file: script, format: "iife", codeSplitting: false } as const;
    await bundle({ input: join(source, "global.js"), platform: "browser" }, singleFileOutput);

    return {
      folder,
      program: join(source, "process.js"),
      worker: readModules(worker, "worker.js"),
      page,
      script,
      [Symbol.dispose]: remove,
    };
  } catch (error) {
    remove();
    throw error;
  }
}

async function bundle(options: RolldownOptions, output: OutputOptions): Promise<void> {
  // `await using` must reach the runtime untranspiled.
  const target = { transform: { target: "esnext" }, tsconfig: false };
  const build = await rolldown({ platform: "neutral", ...target, ...options });
  await build.write(output);
  await build.close();
}

function readModules(folder: string, main: string): ReadonlyMap<string, string> {
  const files = readdirSync(folder).filter((file) => file !== main);
  return new Map([main, ...files].map((file) => [file, readFileSync(join(folder, file), "utf8")]));
}
