import { describe, expect, it, vi } from "vitest";
import { instant } from "../clock.ts";
import { acquireScript } from "../commands/scripts.generated.ts";
import * as core from "../index.ts";
import type { SendCommand } from "./deprecated.ts";
import type { Subscribe } from "./store.ts";

/** A custom store as documented for the first release. */
describe("deprecated helpers for custom stores that don't use createStore", () => {
  const acks = { replicas: 1, timeoutMs: 100, onTooFew: "fail", fsync: false } as const;

  it("createScriptRunner falls back to EVAL if the script isn't cached", async () => {
    const send: SendCommand = async ([command]) =>
      command === "EVALSHA" ? { error: "NOSCRIPT No matching script." } : { result: [command ?? ""] };
    expect(await core.createScriptRunner()(send, acquireScript, ["key"], ["mutex"])).toEqual(["EVAL"]);
  });

  it("createScriptRunner sends WAIT after a script, given raw acks options or those from parseStoreTiming", async () => {
    for (const given of [acks, core.parseStoreTiming("store", { acks }).acks]) {
      const behind: unknown[] = [];
      const send: SendCommand = async (_command, second) => {
        const next = second?.(5000);
        if (next?.[0] === "CLIENT") return { result: 7, behind: { result: 7 } };
        behind.push(next);
        return { result: ["granted", 1, 1000, "owner", 1], ...(next && { behind: { result: 1 } }) };
      };
      await core.createScriptRunner(given)(send, acquireScript, ["key"], ["mutex"]);
      expect(behind).toEqual([["WAIT", "1", "100"]]);
      expect(given).toMatchObject(acks);
    }
  });

  it("unproven() prevents a notification from being treated as an acknowledged grant if acks are enabled", async () => {
    const onMessage = vi.fn();
    const listen: Subscribe = async (_channel, onMessage) => {
      onMessage("granted nonce 5 1000 30000");
      return { closed: Promise.resolve() };
    };
    const subscribe = core.unproven(acks, listen);
    await subscribe("channel", onMessage, new AbortController().signal);
    expect(onMessage).toHaveBeenCalledWith("granted nonce 5 1000 0");
    expect(core.unproven(undefined, subscribe)).toBe(subscribe);
    expect(core.unproven(acks, undefined)).toBeUndefined();
  });

  it("spent() subtracts the elapsed time from budgetMs, if it's set", () => {
    const clock = { ...core.systemClock, now: () => 1300, wall: () => 1300 };
    const from = instant({ ...clock, now: () => 1000, wall: () => 1000 });
    const { signal } = new AbortController();
    expect(core.spent(clock, from, { budgetMs: 1000, signal })).toEqual({ budgetMs: 700, signal });
    expect(core.spent(clock, from, { signal })).toStrictEqual({ signal });
  });

  it("isBusy() is true for LOADING, but not for NOPERM, ERR, or OOM", () => {
    const lines = ["LOADING Redis is loading", "NOPERM no", "ERR wrong", "OOM full"];
    expect(lines.filter(core.isBusy)).toEqual(["LOADING Redis is loading"]);
  });
});

it.each([0, "", false, null, undefined])(
  "within() returns the falsy result %j instead of treating it as a timeout",
  async (result) => {
    expect(await core.within(core.systemClock, 5000, {}, async () => result)).toBe(result);
  },
);
