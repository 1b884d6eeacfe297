import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { HoldfastError } from "../errors.ts";
import { createTimerCountingClock, type TimerCountingClock } from "../test-clock.ts";
import { batchRequests } from "./batch-commands.ts";
import type { SendOutcome } from "./command-replies.ts";

let clock: TimerCountingClock;
beforeEach(() => {
  vi.useFakeTimers();
  clock = createTimerCountingClock();
});
afterEach(() => {
  expect(clock.pending, "timers left behind").toBe(0);
  vi.useRealTimers();
});

function server() {
  const requests: { commands: string[]; signal: AbortSignal; answer(outcomes?: SendOutcome[]): void }[] = [];
  const send = batchRequests(
    clock,
    (commands, signal) =>
      new Promise((resolve) => {
        const answer = (outcomes = commands.map(([result = ""]): SendOutcome => ({ result }))) =>
          resolve(outcomes);
        requests.push({ commands: commands.map(([name = ""]) => name), signal: signal(), answer });
      }),
  );
  const call = (name: string, signal = new AbortController().signal) => send([[name]], () => signal);
  return { requests, send, call };
}

const names = (from: number, count: number) => Array.from({ length: count }, (_, i) => `c${from + i}`);

it("batchRequests sends 32 commands immediately and batches subsequent commands until a response arrives", async () => {
  const { requests, call } = server();
  const calls = names(0, 150).map((name) => call(name));
  expect(requests.map(({ commands }) => commands)).toEqual(names(0, 32).map((name) => [name]));
  requests[5]?.answer();
  await vi.advanceTimersByTimeAsync(0);
  expect(requests[32]?.commands).toEqual(names(32, 100));
  for (let i = 0; i < requests.length; i++) {
    requests[i]?.answer();
    await vi.advanceTimersByTimeAsync(0);
  }
  expect(await Promise.all(calls)).toEqual(names(0, 150).map((result) => [{ result }]));
});

it("batchRequests stops waiting for in-flight requests after 100 ms or when their callers abort", async () => {
  const { requests, call } = server();
  const callers = names(0, 32).map((name) => {
    const caller = new AbortController();
    void call(name, caller.signal);
    return caller;
  });
  void call("late");
  await vi.advanceTimersByTimeAsync(100);
  expect(requests[32]?.commands).toEqual(["late"]);
  for (const caller of callers) caller.abort();
  void call("next");
  expect(requests[33]?.commands).toEqual(["next"]);
});

it("batchRequests skips aborted commands and aborts a batch only when all its callers have aborted", async () => {
  const { requests, call } = server();
  for (const name of names(0, 32)) void call(name);
  const callers = ["a", "b", "c"].map((name) => {
    const caller = new AbortController();
    void call(name, caller.signal);
    return caller;
  });
  callers[0]?.abort();
  await vi.advanceTimersByTimeAsync(100);
  expect(requests[32]?.commands).toEqual(["b", "c"]);
  callers[1]?.abort();
  expect(requests[32]?.signal.aborted).toBe(false);
  callers[2]?.abort();
  expect(requests[32]?.signal.aborted).toBe(true);
});

it("batchRequests passes a batch-wide error to every caller and keeps a script and its WAIT together", async () => {
  const { requests, send, call } = server();
  for (const name of names(0, 32)) void call(name);
  const calls = [call("a"), call("b")];
  const pair = send([["script"], ["WAIT"]], () => new AbortController().signal);
  requests[0]?.answer();
  requests[1]?.answer();
  await vi.advanceTimersByTimeAsync(0);
  expect(requests.slice(32).map(({ commands }) => commands)).toEqual([
    ["a", "b"],
    ["script", "WAIT"],
  ]);
  requests[32]?.answer([{ error: "ERR max requests limit exceeded" }]);
  requests[33]?.answer();
  for (const call of calls) expect(await call).toEqual([{ error: "ERR max requests limit exceeded" }]);
  expect(await pair).toEqual([{ result: "script" }, { result: "WAIT" }]);
});

it("batchRequests keeps each batch under 1 MB and sends a larger command alone", async () => {
  const { requests, send, call } = server();
  for (const name of names(0, 32)) void call(name);
  const signal = () => new AbortController().signal;
  // Three bytes per character.
  const values = { a: 150_000, b: 150_000, c: 150_000, huge: 400_000, small: 1 };
  for (const [name, length] of Object.entries(values)) void send([[name, "€".repeat(length)]], signal);
  await vi.advanceTimersByTimeAsync(400);
  expect(requests.slice(32).map(({ commands }) => commands)).toEqual([
    ["a", "b"],
    ["c"],
    ["huge"],
    ["small"],
  ]);
});

it.each([
  ["an error reply", async (): Promise<SendOutcome[]> => [{ error: "ERR failed to parse command" }]],
  ["HTTP 400", () => Promise.reject(new HoldfastError("refused", "the store answered HTTP 400"))],
])(
  "batchRequests fails only the command that caused its whole batch to be rejected with %s",
  async (_, refuse) => {
    const send = batchRequests(clock, async (commands) =>
      commands.some(([name]) => name === "c50") ? refuse() : commands.map(([result = ""]) => ({ result })),
    );
    const outcomes = await Promise.all(
      names(0, 100).map((name) => send([[name]], () => new AbortController().signal).catch(() => [])),
    );
    const succeeded = outcomes.flat().flatMap((outcome) => ("result" in outcome ? [outcome.result] : []));
    expect(succeeded).toEqual([...names(0, 50), ...names(51, 49)]);
  },
);
