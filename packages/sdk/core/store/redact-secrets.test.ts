import { expect, it } from "vitest";
import { redact } from "./redact-secrets.ts";

const OWNER = "Xq3vB_7kLm9-ZpR2sTuVw0";
const SENT = ["shop:{a}", `order-4711 ${OWNER} 30000`, '{"iban":"DE89370400440532"}'];

it.each([
  ["a key", "ERR no such shard for 'shop:{a}' here", "ERR no such shard for … here"],
  ["a truncated argument", `ERR near '${OWNER.slice(0, 12)}'`, "ERR near …"],
  ["an escaped argument", String.raw`ERR bad "{\"iban\":\"DE89370400440532\"}" value`, "ERR bad … value"],
  ["an argument embedded in a word", "ERR xorder-4711x is odd", "ERR … is odd"],
  ["a base64-encoded argument", `ERR got ${btoa(OWNER)}`, "ERR got …"],
  ["line breaks and escape codes", "ERR one\r\n\u001btwo", "ERR one two"],
])("redact removes %s from a server error", (_, line, shown) => {
  expect(redact(line, SENT)).toBe(shown);
});

it("redact leaves a Lua error and its line number unchanged", () => {
  const line = "ERR user_script:12: attempt to index local 'record' (nil value)";
  expect(redact(line, SENT)).toBe(line);
});

it("redact truncates its output to 200 characters", () => {
  expect(redact("ERR again ".repeat(10_000), SENT).length).toBeLessThanOrEqual(200);
});
