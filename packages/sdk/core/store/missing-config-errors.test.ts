import { expect, it, vi } from "vitest";
import { noDatabaseError } from "./missing-config-errors.ts";

it("the missing database error suggests the env option in Deno without `process`, unless env was passed", () => {
  vi.stubGlobal("Deno", {}).stubGlobal("process", undefined);
  const [without, given] = [undefined, {}].map((env) => noDatabaseError("createOnce", env).message);
  vi.unstubAllGlobals();
  expect(without).toContain("Deno.env.toObject() as the env option");
  expect(without).not.toContain("not set");
  expect(given).toContain("not set");
});
