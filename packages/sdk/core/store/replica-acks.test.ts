import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { acquireScript } from "../commands/scripts.generated.ts";
import type { StoreNotice } from "../events.ts";
import type { AcksOptions } from "./replica-acks.ts";
import { restStore } from "./rest-store.ts";
import type { RunOptions } from "./store.ts";

const GRANTED = { result: ["granted", 7, 30_000, "owner", 1] };
const HELD = { result: ["held", 1, 1, 1, 1] };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const CLIENT_ID = JSON.stringify([
  ["CLIENT", "ID"],
  ["CLIENT", "ID"],
]);
/** Upstash rejects CLIENT over REST. */
const NO_CLIENT = { error: "ERR Command is not available: 'CLIENT'." };

function storeOver(acks: AcksOptions, ...answers: unknown[]) {
  const sent: string[][][] = [];
  const notices: StoreNotice[] = [];
  const fetch: typeof globalThis.fetch = async (_, init) => {
    if (init?.body === CLIENT_ID) return Response.json([NO_CLIENT, NO_CLIENT]);
    const answer = answers[Math.min(sent.length, answers.length - 1)];
    sent.push(JSON.parse(String(init?.body)));
    return Response.json(answer, {
      status: Array.isArray(answer) || !("error" in Object(answer)) ? 200 : 400,
    });
  };
  const store = restStore({ url: "https://store.invalid/db", token: "token", fetch, acks });
  const run = async (options: RunOptions = {}) => {
    const onNotice = (notice: StoreNotice) => void notices.push(notice);
    const running = store.run(acquireScript, ["key"], ["mutex"], { onNotice, ...options }).then(
      (value) => ({ value }),
      (error) => ({ error }),
    );
    await vi.advanceTimersByTimeAsync(60_000);
    return running;
  };
  return { run, sent, notices };
}

const two: AcksOptions = { replicas: 2, timeoutMs: 300 };
const twoFiles: AcksOptions = { ...two, fsync: true };

describe("restStore's acks option", () => {
  it.each<[AcksOptions, number, unknown, string[]]>([
    [two, 5000, 2, ["WAIT", "2", "300"]],
    [two, 101, 2, ["WAIT", "2", "50"]],
    [twoFiles, 5000, [1, 2], ["WAITAOF", "1", "2", "300"]],
  ])(
    "sends the matching WAIT or WAITAOF command for %j with a request timeout of %d ms",
    async (acks, attemptMs, result, command) => {
      const { run, sent } = storeOver(acks, [GRANTED, { result }]);
      expect(await run({ attemptMs })).toEqual({ value: GRANTED.result });
      expect(sent.map(([, next]) => next)).toEqual([command]);
    },
  );

  it.each<[AcksOptions, unknown, number, string]>([
    [two, 1, 1, "1 of 2 replicas"],
    [two, "2", 0, "0 of 2 replicas"],
    [twoFiles, [0, 5], 2, "2 of 3 append-only files"],
    [twoFiles, [1, 1], 2, "2 of 3 append-only files"],
    [twoFiles, "3", 0, "0 of 3 append-only files"],
  ])(
    "with %j, rejects with unavailable if the wait returns %j (%d acknowledgments)",
    async (acks, result, acknowledged, text) => {
      const { run, sent, notices } = storeOver(acks, [GRANTED, { result }]);
      const message = expect.stringContaining(`${text} got the write within 300 ms`);
      expect(await run()).toMatchObject({ error: { name: "HoldfastError", code: "unavailable", message } });
      expect(notices).toEqual([{ type: "under-replicated", acknowledged, wanted: acks.fsync ? 3 : 2 }]);
      expect(sent, "nothing to repeat").toHaveLength(1);
    },
  );

  it("sends WAIT again when it falls back from EVALSHA to EVAL", async () => {
    const unknown = { error: "NOSCRIPT No matching script. Please use EVAL." };
    const { run, sent } = storeOver(two, [unknown, { result: 2 }], [GRANTED, { result: 1 }]);
    expect(await run()).toMatchObject({ error: { code: "unavailable" } });
    const verbs = sent.map((commands) => commands.map(([verb]) => verb));
    expect(verbs).toEqual([
      ["EVALSHA", "WAIT"],
      ["EVAL", "WAIT"],
    ]);
  });

  it.each<[string, AcksOptions, string, string]>([
    ["ERR unknown command 'WAITAOF', with args beginning with: ", twoFiles, "refused", "Redis 7.2"],
    ["ERR WAITAOF cannot be used when appendonly is disabled.", twoFiles, "refused", "appendonly yes"],
    ["NOPERM this user has no permissions to run the 'wait' command", two, "unauthorized", "WAIT"],
  ])(
    "fails regardless of the script's result if the server rejects WAIT or WAITAOF: %s",
    async (error, acks, code, text) => {
      for (const first of [GRANTED, HELD]) {
        const message = expect.stringContaining(text);
        const outcome = await storeOver(acks, [first, { error }]).run();
        expect(outcome).toMatchObject({ error: { name: "HoldfastError", code, message } });
      }
    },
  );

  it.each<[string, unknown]>([
    ["refused", [{ error: "READONLY You can't write against a read only replica." }, { result: 0 }]],
    ["unauthorized", { error: "NOAUTH" }],
  ])("still reports an error from the script command with its usual code: %s", async (code, answer) => {
    expect(await storeOver(two, answer).run()).toMatchObject({ error: { code } });
  });

  it.each<[string, unknown]>([
    ["only one pipeline result", [GRANTED]],
    ["no pipeline results", []],
    ["a single result instead of an array", GRANTED],
    ["empty result objects", [{}, {}]],
    ["a missing reply to WAIT", [GRANTED, null]],
    ["a BUSY error in reply to WAIT", [GRANTED, { error: "BUSY Redis is busy running a script." }]],
  ])("retries after an invalid reply: %s", async (_, answer) => {
    const { run, sent } = storeOver(two, answer, [GRANTED, { result: 2 }]);
    expect(await run()).toEqual({ value: GRANTED.result });
    expect(sent).toHaveLength(2);
  });

  const denied = { error: "NOPERM this user has no permissions to run the 'client|id' command" };
  const ids = (...connections: number[]) => connections.map((result) => ({ result }));
  it.each([
    ["unauthorized", "client|id", [[denied, denied]]],
    ["refused", "multiple connections", [ids(5, 5), ids(5, 6)]],
  ])(
    "rejects with %s before running the script if the single-connection check fails (%s)",
    async (code, text, answers) => {
      const fetch = vi.fn(async () => Response.json(answers[fetch.mock.calls.length - 1]));
      const store = restStore({ url: "https://store.invalid/db", token: "token", fetch, acks: two });
      const refusal = { code, message: expect.stringContaining(text) };
      await expect(store.run(acquireScript, ["key"], ["mutex"])).rejects.toMatchObject(refusal);
      expect(fetch).toHaveBeenCalledTimes(answers.length);
    },
  );

  it.each<[unknown, string]>([
    [{ timeoutMs: 300 }, "acks.replicas"],
    [{ replicas: 0, timeoutMs: 300 }, "acks.replicas must be a whole number from 1 to 100 (or 0 with fsync)"],
    [{ replicas: -1, timeoutMs: 300, fsync: true }, "from 0 to 100"],
    [{ replicas: 101, timeoutMs: 300 }, "from 1 to 100"],
    [{ replicas: 1 }, "acks.timeoutMs"],
    [{ replicas: 1, timeoutMs: 0 }, "acks.timeoutMs must be a whole number of milliseconds from 1 to 2500"],
    [{ replicas: 1, timeoutMs: 2501 }, "half the store's timeoutMs"],
    [{ ...two, onTooFew: "ignore" }, "acks.onTooFew"],
    [{ ...two, fsync: "yes" }, "acks.fsync"],
    [{ ...two, quorum: 2 }, 'unknown acks option "quorum"'],
    [null, "acks options must be an object"],
  ])("P12 restStore throws invalid-argument for the acks value %j", (acks, text) => {
    const options = { url: "https://store.invalid", token: "token", acks: acks as AcksOptions };
    expect(() => restStore(options)).toThrow(
      expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(text) }),
    );
  });
});
