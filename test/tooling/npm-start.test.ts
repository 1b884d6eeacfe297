import { execFile } from "node:child_process";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { npmNodeFile } from "../runtimes/executables.ts";
import { descendants, isListening } from "../support/list-processes.ts";
import { envWithNode, freshClone, startRun } from "./start-run.ts";

const LIMIT_MS = 120_000;
const FIRST_GRANT = "   1  ";
const node = process.execPath;

/** Returns the commands at the start of lines, with their continuation lines. */
const printedCommands = (output: string) => ({
  curls: output.match(/^curl (?:.*\\\n)*.*$/gm) ?? [],
  snippet: /^node .*<<'END'\n[\s\S]*?\nEND$/m.exec(output)?.[0] ?? "",
});

describe("npm start in a fresh clone", { timeout: LIMIT_MS }, () => {
  let clone: ReturnType<typeof freshClone> & { node: string };
  beforeAll(() => {
    clone = { ...freshClone(), node };
  });
  afterAll(() => clone[Symbol.dispose]());

  it("installs dependencies, runs the lock demo, prints working example commands, and exits cleanly on Ctrl-C", async () => {
    await using run = await startRun([], clone);
    const terminal = { cwd: clone.folder, env: envWithNode(node), timeout: 30_000 };
    const paste = async (command: string) =>
      (await promisify(execFile)("bash", ["-c", command], terminal)).stdout;
    // Installing and building get a separate timeout.
    await run.waitForOutput("Starting");
    await run.waitForOutput("Press Ctrl-C to stop everything.");
    const output = run.output();
    expect(output.match(/^ +\d+ {2}(http|sdk)-\d+ +\d{16} +[\d,]+ ms +[\d,]+ ms$/gm)).toHaveLength(40);
    for (const line of [
      /grants +40 of 40 +20 over HTTP, 20 with the SDK/,
      /overlaps +0\n/,
      /fencing tokens +increase/,
      /counter +40 of 40/,
      /requests per grant +\d+\.\d +\d+\.\d over HTTP, \d+\.\d with the SDK/,
      /median wait +[\d,]+ ms/,
    ])
      expect(output).toMatch(line);

    const { curls, snippet } = printedCommands(output);
    const [acquire = "", inspect = "", again = ""] = curls;
    expect(curls).toHaveLength(3);
    expect(snippet.split("\n")).toHaveLength(12);
    const standardOutput = output
      // Without a system Redis, the clone finds this checkout's. A user's own is printed as a relative path.
      .replace(join(import.meta.dirname, "../../node_modules/.bin"), "node_modules/.bin")
      .replaceAll(`${run.gatewayPort}`, "8079")
      .replaceAll(`${run.workerPort}`, "8787");
    expect(standardOutput.split("\n").filter((line) => line.length > 80)).toEqual([]);

    const { lease } = JSON.parse(await paste(acquire));
    expect(lease).toMatchObject({ name: "demo", ttlMs: 60_000 });
    expect(JSON.parse(await paste(inspect))).toMatchObject({ holders: [{ fence: lease.fence }] });
    expect(JSON.parse(await paste(again))).toMatchObject({ status: 409, code: "held" });
    for (let times = 1; times <= 2; times++)
      expect(await paste(snippet)).toMatch(
        /^ours, with fencing token \d+\ntheirs meanwhile: null\ntheirs afterward, with fencing token \d+\n$/,
      );

    run.signalGroup("SIGINT");
    // npm and pnpm forward the signal that the terminal has already sent to the group.
    run.signalGroup("SIGINT");
    await run.endsWith(0);
    await run.expectNothingLeft();
  }, 300_000);

  it("exits with code 1 and names the required version on an older Node", async () => {
    await using run = await startRun(["--once"], { ...clone, node: npmNodeFile(22) });
    await run.endsWith(1);
    expect(run.output()).toContain("Holdfast needs Node 26 or later, but this is Node 22.");
  });

  it("exits with code 0 after the demo if --once is passed", async () => {
    await using run = await startRun(["--once"], clone);
    await run.waitForOutput(FIRST_GRANT);
    await run.endsWith(0);
    await run.expectNothingLeft();
  });

  // Each run builds the package again.
  describe("when interrupted or unable to start", { tags: "nightly" }, () => {
    it.each([
      ["SIGINT", "during startup", "Starting"],
      ["SIGTERM", "during the demo", FIRST_GRANT],
      ["SIGHUP", "during the demo", FIRST_GRANT],
    ] as const)(
      "exits with code 130 and leaves nothing running after %s %s",
      async (signal, _when, moment) => {
        await using run = await startRun([], clone);
        await run.waitForOutput(moment);
        run.signalGroup(signal);
        await run.endsWith(130);
        expect(run.output()).not.toMatch(/did not|failed|error/i);
        await run.expectNothingLeft();
      },
    );

    it("leaves nothing running after SIGKILL", async () => {
      await using run = await startRun([], clone);
      await run.waitForOutput(FIRST_GRANT);
      process.kill(run.pid, "SIGKILL");
      await run.endsWith("SIGKILL");
      await run.expectNothingLeft();
    });

    it("exits with code 1 before starting anything and suggests another port if a port is in use", async () => {
      const other = createServer();
      await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
      const { port } = other.address() as { port: number };
      const gatewayPort = await freePort();
      try {
        await using run = await startRun([], { ...clone, gatewayPort, workerPort: port });
        await run.endsWith(1);
        expect(run.output()).toContain(`Port ${port}, for the service, is in use.`);
        expect(run.output()).toMatch(new RegExp(`npm start -- --port ${gatewayPort} --worker-port \\d+\n`));
        expect(run.output()).not.toContain("Starting");
        expect(descendants(run.pid)).toEqual([]);
        expect(await isListening(gatewayPort)).toBe(false);
      } finally {
        other.close();
      }
    });
  });
});
