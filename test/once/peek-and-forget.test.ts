import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { storeCommands } from "../../packages/sdk/cron/commands/store-commands.ts";
import { createOnce, createOnceOver } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { fails } from "../cron/client.ts";
import { inBothWays } from "./clients.ts";

inBothWays("a key of once", (connect, f) => {
  it("can be looked at without running it", async () => {
    const [key, once] = [f.name(), connect()];
    expect(await once.peek(key)).toEqual({ state: "free" });
    expect(await f.gateway.command("KEYS", `*${key}}*`)).toEqual([]);
    await expect(once(key, () => Promise.reject({ code: "declined" }))).rejects.toBeDefined();
    expect(await once.peek(key)).toMatchObject({ state: "failed", error: { code: "declined" } });
    await once(key, async () => {
      expect(await connect().peek(key)).toEqual({ state: "running" });
      return { at: new Date(5) };
    });
    expect(await once.peek(key)).toEqual({ state: "remembered", result: { at: new Date(5) } });
    await once.forget(key);
    expect(await once.peek(key)).toEqual({ state: "free" });
  });

  it("shows a run whose lease has ended as interrupted, and a thrown redirect without throwing it", async () => {
    const [key, once] = [f.name(), connect()];
    const redirect = new Response(null, { status: 303, headers: { location: "/done" } });
    const call = once(key, async ({ lease }) => {
      await lease.release();
      expect(await once.peek(key)).toEqual({ state: "interrupted" });
      throw redirect;
    });
    await expect(call).rejects.toBe(redirect);
    expect(await once.peek(key)).toEqual({ state: "remembered", thrown: { status: 303, location: "/done" } });
  });

  it("turns a duplicate away at once while it runs, and gives it the result afterwards", async () => {
    const key = f.name();
    const duplicate = () => connect()(key, fails("ran twice"), { whenRunning: "skip" });
    const first = await connect()(key, duplicate, { whenRunning: "skip" });
    const skipped = {
      outcome: "skipped",
      retryAfterMs: expect.toSatisfy((ms: number) => ms > 20_000 && ms <= 30_000),
    };
    expect(first).toMatchObject({ outcome: "ran", result: skipped });
    expect(await duplicate()).toEqual({ outcome: "remembered", result: skipped });
  });

  it("is refreshed once when six callers find the same token revoked", async () => {
    const key = f.name();
    let tokens = 0;
    const token = async () => (await connect()(key, () => `token-${++tokens}`)).result;
    const revoked = await token();
    const forgotten = [];
    for (let caller = 0; caller < 6; caller++) {
      forgotten.push(await connect().forget(key, { onlyIf: (stored) => stored === revoked }));
      expect(await token()).toBe("token-2");
    }
    expect(forgotten).toEqual([true, false, false, false, false, false]);
  });
});

describe("once.forget with onlyIf", () => {
  it("leaves a result that was stored between its two requests", async () => {
    const store = memoryStore();
    const [commands, other] = [storeCommands(store), createOnce({ store })];
    const look: typeof commands.look = async (ask, options) => {
      const reply = await commands.look(ask, options);
      await other.forget("token");
      await other("token", () => "new");
      return reply;
    };
    const once = createOnceOver({ commands: { ...commands, look }, locks: createLocks({ store }) });
    await other("token", () => "old");
    expect(await once.forget("token", { onlyIf: (token) => token === "old" })).toBe(false);
    expect(await other.peek("token")).toEqual({ state: "remembered", result: "new" });
  });

  it("refuses a function that answers with a promise", async () => {
    const once = createOnce({ store: memoryStore() });
    await once("token", () => "valid");
    const onlyIf = (async () => false) as never;
    await expect(once.forget("token", { onlyIf })).rejects.toMatchObject({ code: "invalid-argument" });
    expect(await once.peek("token")).toMatchObject({ state: "remembered" });
  });
});

it("a key that was made from a missing value is warned of, without the rest of the key", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const once = createOnce({ store: memoryStore() });
  for (const key of ["annulled:7", "order:nullable", "finaNaNce", "mail:john.null@example.com"])
    await once(key, () => 1);
  expect(warn).not.toHaveBeenCalled();
  for (const key of ["secret:null", "other:null", "secret/undefined/1"]) await once(key, () => 1);
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('"null"')],
    [expect.stringContaining('"undefined"')],
  ]);
  expect(String(warn.mock.calls)).not.toContain("secret");
});
