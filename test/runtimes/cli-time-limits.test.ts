import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { bundleApp } from "../support/bundle-app.ts";

// Older Node versions garbage-collect an `AbortSignal.timeout` that only `AbortSignal.any` references, so it never fires.

const pathOf = (file: string) => join(import.meta.dirname, file);

it("the CLI's timeouts still fire after garbage collection", async () => {
  const input = await bundleApp(pathOf("hosts/cli-time-limits.ts"), "node");
  const options = { input, cwd: pathOf("."), timeout: 60_000 };
  const printed = execFileSync(process.execPath, ["--expose-gc", "--input-type=module"], options);
  expect(JSON.parse(String(printed))).toEqual({
    oneCheck: "the check timed out",
    allChecks: "the check timed out",
    message: "the stream opened, but a message didn't arrive (1 sent, 0 received)",
    connection: "the Redis server at HOLDFAST_REDIS_URL cannot be reached.",
  });
}, 90_000);
