import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { bundleApp } from "../support/bundle-app.ts";
import { npmNodeFile } from "./executables.ts";

// Node 20 and 22 cancel a cloned response's body when it's garbage-collected. Node 24, which runs the tests, doesn't.

it.each([20, 22])(
  "a copy of a response from idempotent or once keeps its body after garbage collection in Node %i",
  async (major) => {
    const input = await bundleApp(
      fileURLToPath(new URL("hosts/copied-response.ts", import.meta.url)),
      "node",
    );
    const printed = execFileSync(npmNodeFile(major), ["--expose-gc", "--input-type=module"], { input });
    expect(String(printed)).toBe("paid\nsent\n");
  },
);
