import { describe, expect, it } from "vitest";
import { CrossSlotError, UnacknowledgedError } from "../errors.ts";
import { combineOutcomes, serverError } from "./server-error.ts";

/** How Redis 6.2, Redis 7, and Upstash report a command error inside a script. */
const inScript: [string, (line: string) => string][] = [
  ["Redis 6.2", (line) => `ERR Error running script (call to f_1f9a): @user_script:12: -${line}`],
  [
    "an older Redis",
    (line) => `ERR Error running script (call to f_1f9a): @user_script:12: @user_script: 12: ${line}`,
  ],
  ["Redis 7", (line) => `${line} script: 1f9a, on @user_script:12.`],
  ["Upstash", (line) => `ERR Error running script: ${line}`],
];

const LINES: [string, string, string][] = [
  ["WRONGTYPE Operation against a key holding the wrong kind of value", "kind-mismatch", "another data type"],
  ["READONLY You can't write against a read only replica.", "refused", "(READONLY): this is a read-only"],
  ["OOM command not allowed when used memory > 'maxmemory'.", "refused", "(OOM): the database is out of"],
  ["NOREPLICAS Not enough good replicas to write.", "refused", "too few replicas"],
  ["MISCONF Redis is configured to save RDB snapshots", "refused", "cannot persist"],
  ["ERR DB capacity quota exceeded", "refused", "storage is full"],
  ["ERR max single record size exceeded", "refused", "too large"],
  ["ERR max key size exceeded. Limit: 32768 bytes, Actual: 40000 bytes", "refused", "(max key size)"],
  ["ERR max field size exceeded. Limit: 32768 bytes, Actual: 40000 bytes", "refused", "(max field size)"],
  ["ERR max member size exceeded. Limit: 32768 bytes, Actual: 40000 bytes", "refused", "(max member size)"],
];

describe("serverError", () => {
  it.each([
    ["NOAUTH Authentication required.", "unauthorized", "check the token"],
    ["Unauthorized: invalid token", "unauthorized", "check the token"],
    ["ERR max requests limit exceeded. Limit: 500000, Usage: 500000.", "refused", "quota is exhausted"],
    ["ERR max daily request limit exceeded. Limit: 10000", "refused", "quota is exhausted"],
    ["ERR max request size exceeded. Limit: 10485760 bytes", "refused", "send or read less"],
    ["ERR unknown command 'EVALSHA'", "refused", "allows EVAL"],
    ["ERR Command is not available: 'EVAL'.", "refused", "allows EVAL"],
    ["LOADING Redis is loading the dataset in memory", "unavailable", "busy or loading"],
    ["ERR Error running script: execution timed out", "unavailable", "(execution timed out)"],
    ["constructor", "unavailable", "unknown error"],
    ["", "unavailable", "unknown error"],
    ...LINES,
  ])("maps '%s' to the code %s", (line, code, text) => {
    const error = serverError("acquire", line);
    expect(error).toMatchObject({ name: "HoldfastError", code });
    expect(error.message).toContain(text);
  });

  describe.each(inScript)("for an error inside a script, in the format used by %s", (_, wrap) => {
    it.each(LINES)("maps '%s' to the code %s", (line, code, text) => {
      const error = serverError("acquire", wrap(line));
      expect(error).toMatchObject({ code });
      expect(error.message).toContain(text);
    });
  });

  it("includes the script name and Redis error code, but not the rest of the server's message", () => {
    const { message } = serverError("acquire", "OOM near secret-key");
    expect(message).toContain('"acquire" failed (OOM)');
    expect(message).not.toContain("secret");
    expect(serverError("acquire", "secretkey is not an integer").message).not.toContain("secret");
  });

  it.each([
    ["NOPERM this user has no permissions to run the 'evalsha' command", "isn't allowed to use evalsha;"],
    ["NOPERM User app has no permissions to run the 'client|id' command", "isn't allowed to use client|id;"],
    [
      "NOPERM this user has no permissions to access one of the keys used as arguments",
      "isn't allowed to use a key;",
    ],
    [
      "NOPERM User app has no permissions to access the 'secret command channel' key",
      "isn't allowed to use a key;",
    ],
    [
      "NOPERM User app has no permissions to access the 'secret key' channel",
      "isn't allowed to use a channel;",
    ],
    [
      "ERR The user executing the script can't run this command or subcommand",
      "isn't allowed to use a command;",
    ],
    [
      "ERR Error running script (call to f_1f): @user_script:1: The user executing the script can't access at least one of the keys mentioned in the command arguments",
      "isn't allowed to use a key;",
    ],
    [
      "ERR The user executing the script can't publish to the channel mentioned in the command script: 1f",
      "isn't allowed to use a channel;",
    ],
    [
      "ERR ACL failure in script: User app has no permissions to run the 'publish' command",
      "to use publish;",
    ],
    ["ERR ACL failure in script: User app has no permissions to access the 'secret' channel", "a channel;"],
  ])("describes the missing permission without revealing key or channel names: %s", (line, text) => {
    const error = serverError("acquire", line);
    expect(error).toMatchObject({ code: "unauthorized" });
    expect(error.message).toMatch(/\(NOPERM\): the token or user isn't allowed to use /);
    expect(error.message).toContain(text);
    expect(error.message).not.toContain("secret");
  });

  it.each([
    ["ERR DB capacity quota exceeded", true],
    ["OOM command not allowed", false],
    ["ERR ACL failure in script: User app has no permissions to run the 'publish' command", true],
    ["NOPERM this user has no permissions to run the 'eval' command", false],
  ])("reports whether '%s' may leave a lock to release (expected: %s)", (line, mayLeave) => {
    expect(serverError("acquire", line) instanceof UnacknowledgedError).toBe(mayLeave);
  });

  it("returns a CrossSlotError for a CROSSSLOT reply", () => {
    const line = "CROSSSLOT Keys in request don't hash to the same slot";
    expect(serverError("extend", line)).toBeInstanceOf(CrossSlotError);
    expect(serverError("extend", "ERR unknown command")).not.toBeInstanceOf(CrossSlotError);
  });
});

describe("combineOutcomes", () => {
  it.each([
    "LOADING x",
    "BUSY x",
    "TRYAGAIN x",
    "CLUSTERDOWN x",
    "MASTERDOWN x",
    "READONLY Writes are temporarily rejected due to server upgrade",
    "ERR Error running script: execution timed out",
  ])("retries the temporary error '%s' for as long as the caller waits", (error) => {
    expect(combineOutcomes([{ error }])).toEqual({ retry: "busy", otherwise: [{ error }] });
  });

  it.each([
    "ERR Error running script (call to f_1f): @user_script:12: attempt to compare nil with number",
    "ERR ACL failure in script: User app has no permissions to run the 'publish' command",
    "BUSYGROUP x",
    "",
  ])("retries '%s' a limited number of times, because it may have left a partial write", (error) => {
    expect(combineOutcomes([{ error }])).toEqual({ retry: "status", otherwise: [{ error }] });
  });

  it.each([
    "NOSCRIPT No matching script.",
    "OOM x",
    "ERR max requests limit exceeded",
    "ERR max key size exceeded. Limit: 32768 bytes, Actual: 40000 bytes",
    "ERR Unexpected flag in script shebang: allow-key-locking",
  ])("doesn't retry '%s'", (error) => {
    expect(combineOutcomes([{ error }])).toEqual({ answer: [{ error }] });
  });

  it("returns an error from the second command without retrying, unless the server is busy", () => {
    const reply = { result: 1 };
    const refused = { error: "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled." };
    expect(combineOutcomes([reply, refused])).toEqual({ answer: [reply, refused] });
    const busy = { error: "BUSY Redis is busy running a script." };
    expect(combineOutcomes([reply, busy])).toEqual({ retry: "busy", otherwise: [busy] });
    expect(combineOutcomes([{ error: "OOM x" }, busy])).toEqual({ answer: [{ error: "OOM x" }] });
  });
});
