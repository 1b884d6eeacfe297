/** @module-tag nightly */

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, vi } from "vitest";
import { freePort } from "../../../packages/dev/testing/node/free-port.ts";
import { userEnvironment } from "../../support/install-package.ts";
import { tempFolder } from "../../support/temp-folder.ts";
import { freshClone, ROOT } from "../../tooling/start-run.ts";

const execute = promisify(execFile);

it("the Dockerfile's steps build a service that passes its health check and exits with code 0 on SIGTERM", async () => {
  using context = freshClone(readFileSync(join(ROOT, ".dockerignore"), "utf8").trim().split("\n"));
  using stages = tempFolder("image");
  const steps = instructionsOf(join(context.folder, "Dockerfile"));
  const script = [...steps.map(toShell), "pwd"].join("\n");
  const { stdout } = await execute("sh", ["-ec", script], {
    env: { ...userEnvironment(), CONTEXT: context.folder, STAGES: stages.path },
    timeout: 600_000,
  });
  const cwd = stdout.trim().split("\n").at(-1) ?? "";
  const last = (name: string) => steps.findLast(([instruction]) => instruction === name)?.[1] ?? "";

  const given = steps.filter(([instruction]) => instruction === "ENV").map(([, rest]) => rest.split("="));
  const env = { ...userEnvironment(), ...Object.fromEntries(given), PORT: `${await freePort()}` };
  const healthy = () => execute("sh", ["-c", last("HEALTHCHECK").replace(/^.*?CMD /, "")], { env });
  await expect(healthy()).rejects.toThrow();
  const [file = "", ...args] = JSON.parse(last("ENTRYPOINT"));
  await expect(execute(file, args, { cwd, env })).rejects.toThrow("No database is configured");
  const service = spawn(file, [...args, "--memory"], { cwd, env, stdio: "ignore" });
  const closed = once(service, "close");
  try {
    await vi.waitFor(healthy, { timeout: 60_000, interval: 50 });
    expect((await fetch(`http://127.0.0.1:${env.PORT}/`)).status).toBe(200);
    service.kill("SIGTERM");
    expect(await closed).toEqual([0, null]);
  } finally {
    service.kill("SIGKILL");
  }
}, 720_000);

/** Joins lines that end with a backslash. */
function instructionsOf(file: string): [instruction: string, rest: string][] {
  const text = readFileSync(file, "utf8")
    .replaceAll(/^#.*\n/gm, "")
    .replaceAll(/\\\n\s*/g, "");
  return [...text.matchAll(/^(\S+) (.*)$/gm)].map(([, instruction = "", rest = ""]) => [instruction, rest]);
}

/** Emulates a Docker instruction, using one folder per stage and this machine's executables. */
function toShell([instruction, rest]: [string, string]): string {
  switch (instruction) {
    case "FROM": {
      const [, major, stage = "last"] = /^node:(\d+)-slim(?: AS (\w+))?$/.exec(rest) ?? [];
      expect(major, `the tests run on another Node version than ${rest}`).toBe(
        process.versions.node.split(".")[0],
      );
      return `stage="$STAGES/${stage}"`;
    }
    case "WORKDIR":
      return `mkdir -p "$stage${rest}"; cd "$stage${rest}"`;
    case "COPY":
      return rest === ". ." ? 'cp -R "$CONTEXT/." .' : rest.replace(/^--from=(\w+) /, 'cp "$STAGES/$1"');
    case "RUN":
      return rest;
    case "ENV":
      return `export ${rest}`;
    case "USER":
    case "EXPOSE":
    case "HEALTHCHECK":
    case "ENTRYPOINT":
      return "";
    default:
      throw new Error(`unsupported instruction ${instruction}`);
  }
}
