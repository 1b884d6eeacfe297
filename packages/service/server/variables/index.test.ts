import { expect, it } from "vitest";
import { optionsFromVariables } from "./index.ts";

const VARIABLES = { UPSTASH_REDIS_REST_URL: "https://db.example", UPSTASH_REDIS_REST_TOKEN: "token" };

it("fails instead of using the default namespace if Deno denies access to its variable", () => {
  const denied = Object.defineProperty({ ...VARIABLES }, "HOLDFAST_NAMESPACE", {
    get() {
      throw Object.assign(new Error("Requires env access"), { name: "NotCapable" });
    },
  });
  expect(optionsFromVariables(VARIABLES).namespace).toBe("holdfast");
  expect(() => optionsFromVariables(denied)).toThrow("HOLDFAST_NAMESPACE can't be read");
});
