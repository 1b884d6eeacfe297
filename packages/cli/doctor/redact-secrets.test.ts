import { describe, expect, it, onTestFinished, vi } from "vitest";
import { restDatabase } from "./database-client.ts";
import { classifyHost, createRedactor } from "./redact-secrets.ts";

describe("redaction of server messages in the doctor report", () => {
  const clean = createRedactor(
    "rediss://al%40ice:p%40ss-word@eu1-fine-cat-30123.upstash.io:6379",
    "AYNgAS2553",
  );

  it.each([
    ["WRONGPASS for al@ice with p@ss-word or p%40ss-word", "WRONGPASS for … with … or …"],
    ["ERR no route to eu1-fine-cat-30123.upstash.io", "ERR no route to …"],
    ["token AYNgAS2553 is unknown", "token … is unknown"],
    ["MOVED 3999 10.0.0.7:6381", "MOVED 3999 …"],
    ["ASK 3999 [fd00::7]:6381", "ASK 3999 …"],
    ["NOSCRIPT 0123456789abcdef0123456789abcdef01234567", "NOSCRIPT …"],
    ["ERR denied script: 0123456789abcdef0123456789abcdef01234567, on @user_script:1.", "ERR denied"],
    ["xAYNgAS2553x yAYNgAS2553y", "x…x y…y"],
    ["from 192.168.100.200 to [FD00:1::A]", "from … to …"],
    [`got ${"aB3+_-x=".repeat(4)}`, "got …"],
    ["line one\r\n  line two", "line one line two"],
  ])("removes any credentials, addresses, script hashes, and line breaks from '%s'", (text, said) => {
    expect(clean(text)).toBe(said);
  });

  it("redacts a one-letter password only as a whole word, not inside other words", () => {
    expect(createRedactor("redis://:p@localhost")("NOPERM no permission for p")).toBe(
      "NOPERM no permission for …",
    );
  });

  it.each([
    ["contains the user name", "ann:ann-horse", "ann-horse"],
    ["has regular expression syntax", ":a+b(", "a+b("],
    ["can't be percent-decoded", ":100%", "100%"],
  ])("redacts all of a password that %s", (_, login, password) => {
    expect(createRedactor(`redis://${login}@localhost`)(`${password} or ${password}`)).toBe("… or …");
  });

  it("redacts a user name that contains the password", () => {
    expect(createRedactor("redis://ann-horse:horse@localhost")("no user ann-horse")).toBe("no user …");
  });

  it("redacts a secret that spans the truncation point", () => {
    expect(clean(`${"word ".repeat(39)}AYNgAS2553`)).toMatch(/word …$/);
  });

  it("truncates long messages to 200 characters", () => {
    expect(clean("word ".repeat(1000))).toHaveLength(200);
  });
});

it.each([
  ["https://eu1-fine-cat-30123.upstash.io", "Upstash"],
  ["rediss://cache.abc.euw1.cache.amazonaws.com:6379", "Amazon Web Services"],
  ["redis://127.0.0.1:6379", "this machine"],
  ["http://[::1]:8079", "this machine"],
  ["redis://10.1.2.3", "a private network"],
  ["redis://redis:6379", "a private network"],
  ["https://redis.example.com", "another host"],
  ["https://upstash.io.example.com", "another host"],
])("classifyHost describes %s as '%s'", (url, kind) => {
  expect(classifyHost(url)).toBe(kind);
});

it("the doctor redacts the token and host if a REST server's error echoes them", async () => {
  vi.stubGlobal("fetch", async () => Response.json({ error: "ERR no s3cret at db.example" }));
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(await restDatabase("https://db.example", "s3cret").ask(["PING"])).toEqual({
    error: "ERR no … at …",
  });
});
