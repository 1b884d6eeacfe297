import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const moduleUrl = (path: string) =>
  JSON.stringify(new URL(`../../packages/sdk/${path}/index.ts`, import.meta.url));

it.each([
  ["once()", `createOnce({ store })("key", fail)`],
  [
    "idempotent()",
    `idempotent(fail, { store, scope: () => "ann" })(
      new Request("http://localhost/", { method: "POST", headers: { "idempotency-key": "key" } }))`,
  ],
])("%s rejects with a thrown 50 MB Buffer in a process that has a 256 MB heap", async (_, call) => {
  const program = `
    import { idempotent } from ${moduleUrl("http")};
    import { createOnce } from ${moduleUrl("once")};
    import { memoryStore } from ${moduleUrl("stores/memory")};
    const [store, thrown] = [memoryStore(), Buffer.alloc(50_000_000, 255)];
    const fail = () => Promise.reject(thrown);
    console.log(await ${call}.catch((error) => error === thrown));`;
  const args = ["--max-old-space-size=256", "--input-type=module", "--eval", program];
  expect((await promisify(execFile)(process.execPath, args)).stdout).toBe("true\n");
});
