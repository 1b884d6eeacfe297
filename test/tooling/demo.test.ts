import { describe, expect, it } from "vitest";
import { type Client, runContentionDemo } from "../../scripts/start/contention-demo.ts";
import { findProblems } from "../../scripts/start/demo-report.ts";

const meter = {
  read: async () => ({ requests: 12, commands: 12, billedCommands: 60, bytesIn: 0, bytesOut: 0 }),
  reset: async () => {},
};

const clients = (withLock: Client["withLock"]): Client[] =>
  ["http-1", "sdk-1", "sdk-2"].map((name) => ({
    name,
    via: name.startsWith("http") ? "HTTP" : "SDK",
    requests: 2,
    withLock,
  }));

const compete = (withLock: Client["withLock"]) =>
  runContentionDemo(clients(withLock), meter, AbortSignal.timeout(10_000), () => {});

describe("the lock contention demo in npm start", () => {
  it("reports concurrent holders and lost updates if the lock isn't exclusive", async () => {
    let fence = 0;
    const result = await compete((_lock, _signal, work) => work(++fence));
    expect(findProblems(result)).toEqual([
      expect.stringMatching(/^two clients held the lock concurrently [1-9]/),
      expect.stringMatching(/^the counter shows [1-5] instead of 6$/),
    ]);
  });

  it("reports a fencing token that doesn't increase", async () => {
    let last: Promise<void> = Promise.resolve();
    const result = await compete((_lock, _signal, work) => {
      last = last.then(() => work(7));
      return last;
    });
    expect(findProblems(result)).toEqual(["a fencing token did not increase"]);
  });

  it("rejects with a failed client's error and stops the other clients", async () => {
    let asked = 0;
    const failing = compete(async (_lock, signal, work) => {
      if (++asked === 2) throw new Error("no answer");
      await work(asked);
      signal.throwIfAborted();
    });
    await expect(failing).rejects.toThrow("no answer");
    expect(asked).toBe(3);
  });
});
