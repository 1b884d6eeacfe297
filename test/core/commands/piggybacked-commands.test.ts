import { expect, it } from "vitest";
import {
  supportsPiggyback,
  tryAcquireWithPiggyback,
} from "../../../packages/sdk/core/calls/piggyback-on-lock-requests.ts";
import { createPiggybackRunner } from "../../../packages/sdk/core/commands/piggyback-scripts.ts";
import { createLocks, quorumStore, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

onEveryEngine("combining a job's script with the acquire request", (fixture) => {
  it("tryAcquireWithPiggyback returns no lease and sends no additional request if the script skips the lock", async () => {
    const names: string[] = [];
    const skipping: Store = {
      async run(script, _keys, _args, options) {
        names.push(script.name);
        options?.onSend?.();
        return [["skipped"], "the result"];
      },
    };
    const locks = createLocks({ store: skipping });
    const script = { name: "work", source: "", digest: "", keyLockingDigest: "" };
    const taken = await tryAcquireWithPiggyback(
      locks,
      fixture.name(),
      {},
      (...acquire) =>
        createPiggybackRunner(skipping, "holdfast", undefined).acquire(
          { script, keys: [], args: [] },
          ...acquire,
        ),
      () => false,
    );
    await locks.close();
    expect(taken).toEqual({ lease: null, work: "the result" });
    expect(names).toEqual(["work"]);
  });

  it("supportsPiggyback is true for a shallow copy of single-database locks, and false for a quorum", () => {
    const nodes = [1, 2, 3].map((n) => restStore({ url: `http://127.0.0.1:${n}`, token: TOKEN }));
    expect(supportsPiggyback({ ...fixture.client().locks })).toBe(true);
    expect(supportsPiggyback(createLocks({ store: quorumStore(nodes) }))).toBe(false);
  });
});
