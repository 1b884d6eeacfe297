import { describe, expect, it } from "vitest";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { storeCommands } from "../../packages/sdk/cron/commands/store-commands.ts";
import { createOnce, createOnceOver } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { throwing } from "../cron/client-helpers.ts";
import { inBothRequestModes } from "./request-mode-helpers.ts";

inBothRequestModes("the stored state of a once() key", (connect, f) => {
  it("is reported by peek() as free, failed, running, or remembered", async () => {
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

  it("is reported by peek() as interrupted after the lease is released, and includes a thrown redirect as data", async () => {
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

  it('makes a duplicate call with whenRunning: "skip" return skipped during the run, and the result afterward', async () => {
    const key = f.name();
    const duplicate = () => connect()(key, throwing("ran twice"), { whenRunning: "skip" });
    const first = await connect()(key, duplicate, { whenRunning: "skip" });
    const skipped = {
      outcome: "skipped",
      retryAfterMs: expect.toSatisfy((ms: number) => ms > 20_000 && ms <= 30_000),
    };
    expect(first).toMatchObject({ outcome: "ran", result: skipped });
    expect(await duplicate()).toEqual({ outcome: "remembered", result: skipped });
  });

  it("is cleared only once when six callers call forget() with onlyIf for the same stale result", async () => {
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
  it("keeps a newer result that is stored between the onlyIf check and the delete", async () => {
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

  it("rejects with invalid-argument if onlyIf returns a promise", async () => {
    const once = createOnce({ store: memoryStore() });
    await once("token", () => "valid");
    const onlyIf = (async () => false) as never;
    await expect(once.forget("token", { onlyIf })).rejects.toMatchObject({ code: "invalid-argument" });
    expect(await once.peek("token")).toMatchObject({ state: "remembered" });
  });
});
