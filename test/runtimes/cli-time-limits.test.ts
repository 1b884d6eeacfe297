import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { bundleApp } from "../support/bundle.ts";
import { npmNodeFile } from "./npm-node.ts";

// Node 20 garbage-collects an `AbortSignal.timeout` that only `AbortSignal.any` references. Node 24, which runs the tests,
// doesn't.

const pathOf = (file: string) => fileURLToPath(new URL(file, import.meta.url));

it("the CLI's time limits survive garbage collection in Node 20", async () => {
  const input = await bundleApp(pathOf("hosts/cli-time-limits.ts"), "node");
  const options = { input, cwd: pathOf("."), timeout: 60_000 };
  const printed = execFileSync(npmNodeFile(20), ["--expose-gc", "--input-type=module"], options);
  expect(JSON.parse(String(printed))).toEqual({
    oneCheck: "it took too long",
    allChecks: "it took too long",
    message: "a stream opens, and of 1 messages 0 arrived",
    connection: "the Redis of HOLDFAST_REDIS_URL cannot be reached.",
  });
}, 90_000);
