import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { connectionCheck, evictionCheck } from "./checks/connection-clock-and-eviction.ts";
import { replicasCheck } from "./checks/replicas-and-hash-slots.ts";
import { keyLockingCheck, REQUIRED_COMMANDS, sha1Check } from "./checks/required-commands.ts";
import { scriptTimeLimitCheck } from "./checks/size-and-time-limits.ts";
import { type Check, type CheckContext, statusFromServerError } from "./checks-and-findings.ts";
import { type CommandReply, type DoctorDatabase, NoResponseError } from "./database-client.ts";
import { runChecks } from "./run-checks.ts";

/** A mock database for servers that the tests can't start. */
function server(
  host: string,
  answer: (command: readonly string[]) => CommandReply | undefined,
): DoctorDatabase {
  const ask = async (command: readonly string[]) => answer(command) ?? { error: "ERR unknown command" };
  return {
    over: "REST",
    host,
    redact: (text) => text,
    ask,
    sendPipeline: (commands) => Promise.all(commands.map(ask)),
    probeSubscribe: async () => ({ error: "ERR unknown command" }),
    newStore: () => Promise.reject(new NoResponseError("no answer")),
    close() {},
  };
}

function run(check: Check, database: DoctorDatabase, more: Partial<CheckContext> = {}) {
  const { signal } = new AbortController();
  return check.run({
    database,
    namespace: "holdfast",
    signal,
    scriptLimit: true,
    name: (part) => part,
    key: (part) => `holdfast:{x}:${part}`,
    newStore: database.newStore,
    keep() {},
    ...more,
  });
}

describe("statusFromServerError", () => {
  it.each([
    ["NOPERM this user has no permissions to run the 'eval' command", "not-allowed"],
    ["ERR The user executing the script can't run this command or subcommand", "not-allowed"],
    ["ERR ACL failure in script: User x has no permissions to run the 'set' command", "not-allowed"],
    ["WRONGPASS invalid or missing auth token", "not-allowed"],
    ["HTTP 401: Unauthorized", "not-allowed"],
    ["ERR unknown command 'WAITAOF', with args beginning with: ", "not-supported"],
    ["ERR Unknown Redis command called from script", "not-supported"],
    ["ERR Command is not available: 'CLIENT'. See the documentation", "not-supported"],
    ["ERR max requests limit exceeded. Limit: 500000, Usage: 500000.", "unknown"],
    ["HTTP 403: Your database has been temporarily rate-limited", "unknown"],
    ["ERR Error running script: execution timed out", "unknown"],
  ])("returns the right status for the server error '%s'", (error, status) => {
    expect(statusFromServerError(error)).toBe(status);
  });
});

describe("doctor checks against mock servers", () => {
  it("the replicas check warns if a proxy spreads a pipeline over multiple connections", async () => {
    let id = 0;
    const pool = server("another host", ([name]) => ({ result: name === "CLIENT" ? (id++ % 3) + 1 : 1 }));
    expect(await run(replicasCheck, pool)).toMatchObject({ status: "problem", severity: "warning" });
    const one = server("another host", ([name]) => ({ result: name === "CLIENT" ? 7 : 1 }));
    expect(await run(replicasCheck, one)).toMatchObject({ status: "fine", data: { replicas: 1 } });
  });

  it.each([
    [{ error: "ERR Error running script: attempt to call a non-function object" }, "not-supported"],
    [{ result: "abc" }, "not-supported"],
    [{ error: "ERR max requests limit exceeded" }, "unknown"],
  ])("if redis.sha1hex replies with %o, the hashing check reports %s", async (answer, status) => {
    const database = server("Upstash", () => answer);
    expect(await run(sha1Check, database)).toMatchObject({ status });
  });

  it("the eviction check refers the user to the console if Upstash hides the eviction policy", async () => {
    const upstash = server("Upstash", ([name]) => (name === "INFO" ? { result: "# Memory\r\n" } : undefined));
    expect(await run(evictionCheck, upstash)).toMatchObject({
      status: "not-supported",
      severity: "warning",
      cure: expect.stringContaining("console"),
    });
  });

  it.each([
    ["Upstash", "warning"],
    ["this machine", "none"],
  ])("missing key locking support on %s is reported with severity %s", async (host, severity) => {
    const error = "ERR Unexpected flag in script shebang: allow-key-locking";
    const finding = await run(
      keyLockingCheck,
      server(host, () => ({ error })),
    );
    expect(finding).toMatchObject({ status: "not-supported", severity });
  });

  it("the key locking check reports not-supported with severity none if Kvrocks rejects the flag", async () => {
    const kvrocks = server("this machine", () => ({ error: "ERR Unknown flag given: allow-key-locking" }));
    expect(await run(keyLockingCheck, kvrocks)).toMatchObject({ status: "not-supported", severity: "none" });
  });

  it.each([1, 9, 64, 124, 146, 255])(
    "the script limit check detects a 250 ms time limit despite varying latency (seed %i)",
    async (seed) => {
      const random = await fc.sample(fc.integer({ min: 0, max: 40 }), { seed, numRuns: 100 });
      vi.useFakeTimers({ toFake: ["performance", "setTimeout", "clearTimeout"] });
      const ran: number[] = [];
      const host = server("Upstash", () => undefined);
      const ask: DoctorDatabase["ask"] = async ([name, , , , count]) => {
        if (name === "INFO") return { result: "" };
        // Simulates 200,000 iterations per millisecond.
        const ms = Number(count) / 200_000;
        ran.push(ms);
        await new Promise((resolve) => setTimeout(resolve, 20 + (random.pop() ?? 0) + Math.min(ms, 250)));
        return ms > 250
          ? { error: "ERR Error running script: execution timed out" }
          : { result: Number(count) };
      };
      try {
        const checking = run(scriptTimeLimitCheck, { ...host, ask });
        await vi.runAllTimersAsync();
        const { status, data } = await checking;
        expect(status).toBe("fine");
        expect(data?.error).toContain("timed out");
        expect(data?.ranMs).toBeGreaterThan(140);
        expect(data?.ranMs).toBeLessThan(290);
        expect(Math.max(...ran)).toBeLessThan(400);
      } finally {
        vi.useRealTimers();
      }
    },
  );

  it("the script limit check runs no scripts on a busy database", async () => {
    const sent: string[] = [];
    const busy = server("Upstash", ([name = ""]) => {
      sent.push(name);
      return { result: name === "INFO" ? "instantaneous_ops_per_sec:3000\r\n" : 1 };
    });
    expect(await run(scriptTimeLimitCheck, busy)).toMatchObject({ status: "not-tried" });
    expect(await run(scriptTimeLimitCheck, busy, { scriptLimit: false })).toMatchObject({
      status: "not-tried",
    });
    expect(sent).toEqual(["INFO"]);
  });
});

it("doctor reports an unexpected error in one check and still runs the other checks", async () => {
  const broken: Check = { id: "broken", run: () => Promise.reject(new TypeError("oops")) };
  const works = server("this machine", () => ({ result: ["1", "2"] }));
  const { signal } = new AbortController();
  const { findings } = await runChecks(works, [broken, connectionCheck], {
    namespace: "holdfast",
    scriptLimit: false,
    signal,
  });
  expect(findings).toMatchObject([
    { check: "broken", status: "unknown", severity: "error", found: "internal error in this check: oops" },
    { check: "connection", status: "fine" },
  ]);
});

it("doctor checks every command in the documented ACL rule for locks", () => {
  const docs = readFileSync(new URL("../../../docs/reference/settings.md", import.meta.url), "utf8");
  const [, rules = ""] = /^ACL SETUSER locks on >TOKEN (.+)$/m.exec(docs) ?? [];
  const listed = [...rules.matchAll(/\+(\w+)/g)].map(([, name = ""]) => name.toUpperCase());
  // Other checks cover these commands.
  const elsewhere = ["EVAL", "EVALSHA", "RESTORE", "SUBSCRIBE", "PUBLISH"];
  // Locks work without PTTL, so doctor must keep accepting users that lack it.
  const forOnceKeys = ["PTTL"];
  expect([...REQUIRED_COMMANDS, ...elsewhere, ...forOnceKeys].sort()).toEqual(listed.sort());
});
