import { expect, it } from "vitest";
import { formatError } from "./format-error.ts";

const LABELS = ["password", "pwd", "secret", "token", "apiKey", "api-key", "access_key", "secretKey"];
const QUERY_NAMES = ["code", "appid", "key", "sig", "auth", "jwt", "pass", "session", "X-Amz-Credential"];
const HEADER_NAMES = ["x-key", "X-Key", "X-KEY", "x-token", "X-Token", "X-TOKEN", "x-secret", "X-Secret"];

// Each `***` marks a secret. Only one pattern matches each form, so no other can hide a gap in it.
it.each([
  "https://***@git.example/repo",
  "https://api.telegram.org/bot1:***/send",
  "https://a.example/?token=***&page=2&signature=***",
  "https://a.example/?a=1&sig=***",
  "https://a.example/#code=***",
  ...LABELS.map((label) => `${label}=***`),
  ...QUERY_NAMES.map((name) => `https://a.example/?${name}=***`),
  ...[...LABELS, "Authorization", "Cookie", "refresh_token"].map((label) => `{"${label}":"***"}`),
  ...[...HEADER_NAMES, "Authorization"].map((name) => `${name}: ***`),
  "bearer ***",
])("a stored error has every secret redacted if it repeats the form %s", (form) => {
  const redacted = `sent ${form} and then ${form} again`;
  expect(formatError(redacted.replaceAll("***", "dXNlcjpw"))).toBe(redacted);
});

it.each([
  ...["Password", "secret", "token", "apikey", "api_key"].map((label) => [`${label}: ***`, "a+/.=-1"]),
  ["password: ***", "abcde1"],
  ["Authorization:***", "Basic dXNlcjpw"],
  ["Bearer ***", "aB3dE6"],
  ["Bearer ***", "a1+/.=:~-_b"],
  ["Bearer ***", "abcdefghijklmnopqrstu"],
  ["Bearer ***", "live.a1b2c3"],
  ["Cookie: ***", "a.b-c=1; theme=dark; sid=2"],
  ["password=***", '"two words"'],
  ["{ secret: '***' }", "two\nlines"],
  ["redis://***@db.example", "ann:12ab/cd"],
  ["redis://***@db.example", "ann:123456"],
  ["sqlserver://db;password=***", "ab:1/c@d"],
  ["postgres://***@db.example:5432/shop", "ann:9/yQkdAx/b/2n3n20ir4"],
  ["postgres://***@db.example:5432/shop", "ann:4+y4g8V/l/EFcZcJVTMscH8="],
])("a stored error has all of each secret redacted if %j contains %j", (form, secret) => {
  const redacted = `sent ${form} and then ${form} again`;
  expect(formatError(redacted.replaceAll("***", secret))).toBe(redacted);
});

it("a stored error has a quoted secret redacted if the message ends before the closing quote", () => {
  expect(formatError('bad JSON: {"token":"dXNlcj')).toBe('bad JSON: {"token":"***');
});

const storedCause = (cause: unknown): string =>
  formatError(new Error("failed", { cause })).replace("Error: failed; caused by ", "");

it.each([
  ..."Password passphrase pwd secret token key credentials authorization bearer cookie params".split(" "),
  ..."\"'`=‘“",
  "'staple",
])("a stored cause omits plain words that follow %s", (marker) => {
  expect(storedCause("wrong correct horse")).toBe("wrong correct horse");
  expect(storedCause(`wrong ${marker} correct horse`)).toMatch(/^wrong (\w+ )?\*\*\*$/);
});

it.each(["123456", "ABCDEF", "hunter2", "aBcd", "abcdefghijklmnopq", "redis://ann:my own words@db"])(
  "a stored cause omits %s, which isn't a plain word or a short number",
  (secret) => expect(storedCause(`got ${secret} twice`)).toBe("got *** twice"),
);

it.each([
  { name: "sk_live_4eC39HqLyjWD" },
  { code: "a1b2c3d" },
  { code: ["s3cret"] },
  { syscall: "spawn psql s3cret" },
  { address: "not-a-system-error" },
])("a stored cause omits the unexpected field %j", (fields) => {
  expect(storedCause({ message: "refused", ...fields })).toBe("refused");
});

it("a stored error omits an errors list unless it's an AggregateError", () => {
  const error = { message: "invalid", errors: ["correct horse"] };
  expect(formatError({ ...error, name: "AggregateError" })).toContain("horse");
  expect(formatError({ ...error, name: "ValidationError" })).toBe("ValidationError: invalid");
});
