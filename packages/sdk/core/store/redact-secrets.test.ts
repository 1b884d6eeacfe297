import { expect, it } from "vitest";
import { redact, redactToken, safeErrorMessage } from "./redact-secrets.ts";
import { safeServerMessage } from "./server-error.ts";

const OWNER = "Xq3vB_7kLm9-ZpR2sTuVw0";
const SENT = ["shop:{a}", `order-4711 ${OWNER} 30000`, '{"iban":"DE89370400440532"}', "пароль hunter22"];

it.each([
  ["a key", "ERR no such shard for 'shop:{a}' here", "ERR no such shard for … here"],
  ["a truncated argument", `ERR near '${OWNER.slice(0, 8)}'`, "ERR near …"],
  ["an escaped argument", String.raw`ERR bad "{\"iban\":\"DE89370400440532\"}" value`, "ERR bad … value"],
  ["an argument embedded in a word", "ERR xorder-4711x is odd", "ERR … is odd"],
  ["a base64-encoded argument", `ERR got ${btoa(OWNER)}`, "ERR got …"],
  ["a short argument next to other text", "ERR got ttl=30000", "ERR got …"],
  ["a non-Latin argument", "ERR got пароль", "ERR got …"],
  ["an embedded 8-character argument", "ERR got xhunter22x", "ERR got …"],
  ["the middle of an argument", `ERR got ${OWNER.slice(5, 15)}`, "ERR got …"],
  ["any 20-character word", `ERR got ${"aB3_-".repeat(4)}`, "ERR got …"],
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

it("redact removes an argument that spans the truncation point", () => {
  expect(redact(`${"word ".repeat(39)}${OWNER}`, SENT)).toMatch(/word …$/);
});

it("redactToken removes every copy of a 4-character token from errors, and leaves results unchanged", () => {
  const outcomes = [{ result: "t0k3" }, { error: "ERR t0k3 or t0k3" }];
  expect(redactToken(outcomes, "t0k3")).toEqual([{ result: "t0k3" }, { error: "ERR … or …" }]);
});

it.each(["password", "pwd", "secret", "token", "key", "Authorization:", "Bearer", "Basic", '"cookie":'])(
  "safeErrorMessage removes everything after the label %s, including later lines",
  (label) => expect(safeErrorMessage(`wrong ${label} correct\nhorse`)).toBe(`wrong ${label} …`),
);

it.each(["db.example", "ann:horse", "ann@db", 'pin="12"'])("safeErrorMessage removes %s", (word) => {
  expect(safeErrorMessage(`tried ${word} twice`)).toBe("tried … twice");
});

it("safeServerMessage removes an argument even if it's a plain word", () => {
  expect(safeServerMessage("no room for horse here", ["horse"])).toBe("no room for … here");
});
