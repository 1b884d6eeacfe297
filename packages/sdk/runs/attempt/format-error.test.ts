import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { TASK_LIMITS } from "../limits-and-validation.ts";
import { formatError } from "./format-error.ts";

const because = (message: string, cause: unknown) => new Error(message, { cause });
const withCode = (error: Error, code: string) => Object.assign(error, { code });
const systemError = (message: string, fields: object) => Object.assign(new Error(message), fields);

describe("formatError", () => {
  const refused = (address: string) =>
    systemError(`connect ECONNREFUSED ${address}:80`, {
      syscall: "connect",
      code: "ECONNREFUSED",
      address,
      port: 80,
    });

  it.each<[string, unknown, string]>([
    ["an error without a cause", withCode(new RangeError("too far"), "E1"), "RangeError: too far"],
    ["a thrown string", "no rows", "no rows"],
    ['an empty string as "Error"', "", "Error"],
    ["a Buffer without its contents", Buffer.from("s3cret"), "6 bytes of binary data"],
    [
      "an array of messages and data",
      ["no rows", new Uint8Array(2), [1]],
      "no rows,2 bytes of binary data,an array",
    ],
    ["only the start of a long array", Array(21).fill(0), `${"0,".repeat(20)}…`],
    ["a thrown undefined", undefined, "undefined"],
    [
      "a plain object using only its message",
      { message: "no such table", request: "s3cret" },
      "Error: no such table",
    ],
    [
      'an object with no prototype as "an error with no message"',
      Object.create(null),
      "an error with no message",
    ],
    [
      "an error with its chain of causes",
      because(
        "no report",
        because("fetch failed", withCode(new Error("other side closed"), "UND_ERR_SOCKET")),
      ),
      "Error: no report; caused by Error: fetch failed; caused by Error: other side closed (UND_ERR_SOCKET)",
    ],
    [
      "a connection error with both addresses that were tried",
      because("fetch failed", new AggregateError([refused("::1"), refused("127.0.0.1")])),
      "Error: fetch failed; caused by AggregateError; caused by Error: connect ECONNREFUSED ::1:80; " +
        "and by Error: connect ECONNREFUSED 127.0.0.1:80",
    ],
    [
      "an AggregateError with its first three errors and a count of the rest",
      new AggregateError(["a", "b", "c", "d", "e"], "all failed"),
      "AggregateError: all failed; caused by a; and by b; and by c; and by 2 more",
    ],
    [
      "an error without its cause if the cause is plain data",
      because("refused", { headers: "s3cret" }),
      "Error: refused",
    ],
    [
      "a cause that has only an error code",
      because("refused", { code: 42 }),
      "Error: refused; caused by (42)",
    ],
  ])("formats %s", (_, error, text) => {
    expect(formatError(error)).toBe(text);
  });

  it("lists each error once if the causes form a cycle", () => {
    const inner = new Error("inner");
    inner.cause = because("outer", inner);
    expect(formatError(inner.cause)).toBe("Error: outer; caused by Error: inner");
  });

  it("stops at a cause getter that throws, and truncates an infinite chain of causes", () => {
    const withCause = (get: () => unknown) => Object.defineProperty(new Error("a"), "cause", { get });
    const endless = (): Error => withCause(endless);
    expect(
      formatError(
        because(
          "outer",
          withCause(() => JSON.parse("{")),
        ),
      ),
    ).toBe("Error: outer; caused by Error: a");
    expect(formatError(endless())).toContain("; …; caused by Error: a");
  });

  it("keeps the first error and the last cause when truncating a long chain to the length limit", () => {
    let error = new Error("the disk is full");
    for (let depth = 20; depth > 0; depth--) error = because(`${depth} ${"😀 is long ".repeat(500)}`, error);
    const text = formatError(error);
    expect(text).toMatch(/^Error: 1 😀.*; caused by Error: the disk is full$/);
    expect(text.length).toBeLessThanOrEqual(TASK_LIMITS.errorLength);
    expect(text.length).toBeGreaterThan(TASK_LIMITS.errorLength - 20);
    expect(text.isWellFormed()).toBe(true);
  });

  it("leaves out a password that spans the point where a huge message is cut", () => {
    const start = `token=${"x".repeat(99_970)} redis://ann:s3cret`;
    expect(formatError(`${start}-and-much-more@db.example`)).toBe("token=***");
  });

  it("redacts a password that spans the truncation point", () => {
    const text = formatError(
      `${"x".repeat(TASK_LIMITS.errorLength - 20)} redis://ann:s3cret-and-more@db.example`,
    );
    expect(text).not.toContain("s3cret");
  });
});

/** Each entry is [prefix, secret, suffix]. */
const FORMS = [
  ["postgres://", "ann:SECRET", "@db.example:5432/shop"],
  ["redis://", ":a/b c@SECRET", "@db.example"],
  ["GET /v1/a?page=2&access_token=", "SECRET", "&sort=name"],
  ["https://a.example/#id_token=", "SECRET", ""],
  ['[GET] "https://a.example/w?appid=', "SECRET", '":'],
  ["body: client_secret=", "SECRET", "&a=1"],
  ["Command failed: PGPASSWORD=", "SECRET", " psql"],
  ["AWS_SECRET_ACCESS_KEY=", "'two SECRET'", ""],
  ["Server=db;Password=", "a'SECRET", ";Pooling=true"],
  ['"Bearer ', "a-1\nSECRET", '" is an invalid header value'],
  ["Bearer ", "SECRET", ""],
  ["Authorization: ", "ApiKey SECRET", ""],
  ["authorization: ", "Basic SECRET", ""],
  ["authorization: ", "SECRET", ""],
  ['curl -H "x-api-key: ', "SECRET", '"'],
  ["password: ", "1SECRET", ""],
  ["cookie: ", "a=SECRET; b=SECRET", "\nhost: a.example"],
  ["{ authorization: '", "Key SECRET", "' }"],
  ["{\n  user: 'ann',\n  password: '", "two SECRET", "'\n}"],
  ["Map(1) { 'authorization' => '", "Key SECRET", "' }"],
  ['{"user":"ann","password":"', `a\\" b'SECRET`, '"}'],
  ['{\\"apiKey\\": \\"', 'a\\\\\\"SECRET', '\\"}'],
  ['{"set-cookie":["', "sid=SECRET", '"]}'],
] as const;

describe("formatError redaction in the top-level message", () => {
  it.each<readonly [string, string, string]>([
    ...FORMS,
    ["POST https://api.telegram.org/bot123456:", "AA-SECRET", "/sendMessage"],
    ["POST https://hooks.slack.com/services/T0/B0/", "SECRET", ""],
    ["POST https://discord.com/api/webhooks/123/", "a_SECRET", "?wait=true"],
  ])("redacts only the secret that follows %j", (before, secret, after) => {
    const error = because(
      `${before}${secret.replaceAll("SECRET", "dXNlcjpwYXNz")}${after} answered 500 for ann@b.example`,
      "no rows",
    );
    expect(formatError(error)).toBe(
      `Error: ${before}***${after} answered 500 for ann@b.example; caused by no rows`,
    );
  });

  it("redacts all parameter values of a failed query", () => {
    const query = "Failed query: insert\ninto a\nparams: ";
    expect(formatError(`${query}O'Brien,{"a":1},two\nlines,SECRET`)).toBe(`${query}***`);
  });

  it.each([
    "https://a.example:8443/users/ann@b.example?page=2",
    "GET https://a.example:443 for ann@b.example",
    "https://[::1]/users/@ann",
    "GET https://a.example/invoices/in_1MtHbELkdIwHu7ixl4OzzPMv?country_code=DE&author=ann&keyword=shoes",
    "the bearer token has expired",
    "Failed to refresh token: 'invalid_grant'",
    "Card authorization: declined (insufficient funds)",
    'Failed to load secret: "STRIPE_KEY" is not set',
    "Could not read cookie: the session has expired",
    "Invalid Bearer Token provided, status 401",
    "Missing Authorization: user is no admin",
    "Card authorization: DECLINED, card authorization: insufficient_funds",
    "Missing bearer token ERR_NO_TOKEN",
    "Failed to refresh token: TypeError: fetch failed",
    '{"errors":{"password":["is too short"],"email":["is taken"]}}',
    "Invalid arguments\nparams: userId is required",
  ])("leaves %j unchanged", (message) => {
    expect(formatError(new Error(message))).toBe(`Error: ${message}`);
  });
});

describe("formatError redaction in an error's cause", () => {
  const notFound = (hostname: string) =>
    systemError(`getaddrinfo ENOTFOUND ${hostname}`, { syscall: "getaddrinfo", code: "ENOTFOUND", hostname });

  it.each<[unknown, string]>([
    ["HTTP 503: the server can't answer (try again).", "HTTP 503: the server can't answer (try again)."],
    ["no answer for sub_01234 or 1234567 in time", "no answer for *** or *** in time"],
    ["the password is correct horse", "the password ***"],
    ["cannot parse 'correct horse battery'", "cannot parse ***"],
    ["Server=db;Pw=correct horse", "***"],
    [
      notFound("abcdefghij1klmnopqrs.db.example"),
      "Error: getaddrinfo ENOTFOUND abcdefghij1klmnopqrs.db.example",
    ],
    [notFound("ann:s3cret@db.example"), "Error: getaddrinfo ENOTFOUND ***"],
    [withCode(new Error('relation "users" is missing'), "42P01"), "Error: relation *** (42P01)"],
    [withCode(new Error("refused"), "4/0AbCd-s3cret"), "Error: refused"],
  ])("formats the cause %s as %j", (cause, kept) => {
    expect(formatError(because("failed", cause))).toBe(`Error: failed; caused by ${kept}`);
  });
});

describe("formatError redaction of random secret keys", () => {
  const keys = fc
    .tuple(fc.nat(), fc.integer({ min: 12, max: 64 }), fc.constantFrom("base64", "base64url", "hex" as const))
    .map(([seed, bytes, encoding]) =>
      createHash("sha512").update(`${seed}`).digest().subarray(0, bytes).toString(encoding),
    );
  const RUNS = { numRuns: 2000 };

  it("redacts the whole key if the message contains it in a known credential format", async () => {
    const property = fc.property(keys, fc.constantFrom(...FORMS), (key, [before, secret, after]) => {
      expect(formatError(before + secret.replaceAll("SECRET", key) + after)).toBe(`${before}***${after}`);
    });
    await fc.assert(property, RUNS);
  });

  it("redacts the key in a cause, regardless of the surrounding text", async () => {
    const around = fc.oneof(fc.constant(" "), fc.string());
    const property = fc.property(keys, around, around, (key, before, after) => {
      const text = formatError(because("failed", new Error(before + key + after)));
      for (let i = 0; i + 6 <= key.length; i++) expect(text).not.toContain(key.slice(i, i + 6));
    });
    await fc.assert(property, RUNS);
  });
});
