import { expect, it } from "vitest";
import { createGuard, createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { isFirst } from "../../../packages/sdk/first/index.ts";
import { HOUR_MS } from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";

forEachFixture("guard", "a guarded key", (f) => {
  it("rejects a lower fencing token and accepts a higher one", async () => {
    const guard = createGuard({ store: f.store });
    expect(await guard.set("balance", "0", { fence: 6 })).toEqual({ outcome: "stale", fence: 7 });
    expect(await guard.get("balance", { fence: 7 })).toMatchObject({ value: "100" });
    expect(await guard.set("balance", "0", { fence: 8 })).toMatchObject({ outcome: "written" });
  });
});

forEachFixture("updateAfterConflict", "a value whose last update hit a conflict", (f) => {
  it("can be updated again", async () => {
    expect(f.expected.error).toBe("conflict");
    expect(await f.locks.update("counter", (count) => String(Number(count) + 1))).toBe("42");
    expect(await f.locks.update("counter", () => {})).toBe("42");
  });
});

forEachFixture("writeReceipt", "a write receipt", (f) => {
  /** Reloads the fixture before the write, so the write arrives as a late retry by `attempt`. */
  function retryWrite(attempt: string): Promise<string | null> {
    let rename = (text: string) => text;
    const store: Store = {
      ...f.store,
      run: (script, keys, args, options) => f.store.run(script, keys.map(rename), args.map(rename), options),
    };
    return createLocks({ store }).update("counter", async (_, { owner }) => {
      rename = (text) => text.replaceAll(owner, attempt);
      await f.reload();
      return "written again";
    });
  }

  it("makes a retry of that write succeed without writing again", async () => {
    await expect(retryWrite("attempt-with-no-receipt")).rejects.toMatchObject({ code: "lost" });
    await retryWrite(f.expected.attempt);
    expect(await f.locks.update("counter", () => {})).toBe("1");
  });
});

forEachFixture("isFirst", "an isFirst key", (f) => {
  it("returns false until it expires", async () => {
    const options = { forMs: HOUR_MS, store: f.store };
    expect(await isFirst("welcome", options)).toBe(false);
    skipTime(HOUR_MS);
    expect(await isFirst("welcome", options)).toBe(true);
  });
});
