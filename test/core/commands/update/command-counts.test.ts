import { expect, it } from "vitest";
import type { Locks } from "../../../../packages/sdk/core/index.ts";
import { onRealEngine } from "../../../support/fixture.ts";

onRealEngine("billed Redis commands", (fixture) => {
  /** The first call loads the scripts. */
  async function billed(call: (locks: Locks, key: string) => Promise<unknown>): Promise<number> {
    const [{ locks }, key] = [fixture.client(), fixture.name()];
    await call(locks, key);
    await fixture.gateway.meter.reset();
    await call(locks, key);
    return (await fixture.gateway.meter.read()).billedCommands;
  }

  it("update() and a transaction with one read and one write cost five more commands than request()", async () => {
    const expected = 5 + (await billed((locks, key) => locks.request(key, () => {})));
    expect(await billed((locks, key) => locks.update(key, (value) => `${value}.`))).toBe(expected);
    expect(await billed((locks, key) => locks.transaction(key, [["GET", key]], () => [["INCR", key]]))).toBe(
      expected,
    );
  });
});
