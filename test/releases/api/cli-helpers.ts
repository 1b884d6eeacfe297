import { execFile } from "node:child_process";
import { globSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { rolldown } from "rolldown";
import { extractReleaseSources, releaseImportPaths } from "../../support/build-releases.ts";
import { userEnvironment } from "../../support/install-package.ts";

/** Maps each packaged CLI to a glob matching its source in any release. */
export const PROGRAMS = {
  "cli.js": "packages/cli/{,src/}cli.ts",
  "gateway-cli.js": "packages/{dev/gateway,gateway/src}/cli.ts",
} as const;

/** Builds a release's CLI and returns its path. */
export async function buildProgram(commit: string, program: keyof typeof PROGRAMS): Promise<string> {
  const sources = extractReleaseSources(commit);
  const entries = await releaseImportPaths(commit);
  const [input = ""] = globSync(join(sources, PROGRAMS[program]));
  const file = join(sources, "built", program);
  await using build = await rolldown({
    input,
    platform: "node",
    logLevel: "silent",
    tsconfig: false,
    shimMissingExports: true,
    plugins: [
      {
        name: "released",
        // Stub out libraries that only the release used. Printing help doesn't need them.
        async resolveId(id, importer) {
          const resolved = entries[id] ?? (await this.resolve(id, importer));
          return resolved ?? (id === "@redis/client" ? this.resolve("redis", importer) : "\0retired");
        },
        load: (id) => (id === "\0retired" ? "export default {};" : null),
      },
    ],
  });
  await build.write({ file, format: "esm", codeSplitting: false });
  return file;
}

/** Lists every command and option in a CLI's help: `lock`, `lock --ttl`, `lock -n`. */
export async function callsInHelp(file: string, command: readonly string[] = []): Promise<string[]> {
  const help = await runCli(file, [...command, "--help"]);
  const flags = [...help.matchAll(/^ {2}(?:(-\w), )?(--[\w-]+)/gm)].flatMap(([, short, long]) => [
    short,
    long,
  ]);
  const calls = flags.flatMap((flag) => (flag ? [[...command, flag].join(" ")] : []));
  const [, commandList = ""] = /^Commands:\n([\s\S]*?)(?:\n\n|$(?![\s\S]))/m.exec(help) ?? [];
  for (const [, name = ""] of commandList.matchAll(/^ {2}([\w-]+)/gm))
    if (name !== "help")
      calls.push([...command, name].join(" "), ...(await callsInHelp(file, [...command, name])));
  return calls;
}

/** Whether a CLI still accepts a call missing from its help. An invalid option prevents it from running. */
export async function accepts(file: string, call: string): Promise<boolean> {
  const errorOutput = await runCli(file, [...call.split(" "), "1", "--no-such-option"]);
  return !/unknown (command|option '(?!--no-such-option))/.test(errorOutput);
}

async function runCli(file: string, args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [file, ...args], {
    env: userEnvironment(),
    timeout: 30_000,
  }).catch((failure) => failure);
  return `${stdout}${stderr}`;
}
