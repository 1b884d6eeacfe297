import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { bundleApp } from "../support/bundle-app.ts";
import { npmNodeFile } from "./executables.ts";

// Node 22 cancels a cloned response's body when it's garbage-collected. The Node that runs the tests doesn't.

it("a copy of a response from idempotent or once keeps its body after garbage collection in Node 22", async () => {
  const input = await bundleApp(join(import.meta.dirname, "hosts/copied-response.ts"), "node");
  const printed = execFileSync(npmNodeFile(22), ["--expose-gc", "--input-type=module"], { input });
  expect(String(printed)).toBe("paid\nsent\n");
});
