import { expect, it, vi } from "vitest";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

const HELD_UP_MS = 1200;

onEveryEngine("a client whose locks are on shards with different clocks", (f) => {
  /** Delays notifications and puts the lock `elsewhere` on a server whose clock is 30 s behind. */
  function shards(elsewhere: string): Store {
    const store = restStore({ url: f.gateway.url, token: TOKEN });
    return {
      async run(script, keys, args, options) {
        const reply = await store.run(script, keys, args, options);
        if (!keys[0]?.includes(elsewhere) || !Array.isArray(reply) || reply[0] !== "granted") return reply;
        return [...reply.slice(0, -1), Number(reply.at(-1)) - 30_000];
      },
      subscribe: (channel, onMessage, signal) =>
        (store as Required<Store>).subscribe(
          channel,
          (text) => setTimeout(onMessage, HELD_UP_MS, text),
          signal,
        ),
    };
  }

  it("P1 computes the expiry of a lease granted by notification from the clock of that lock's shard", async () => {
    const [name, elsewhere] = [f.name(), f.name()];
    const holder = f.client().locks;
    const lease = await holder.acquire(name);
    const store = shards(elsewhere);
    const run = vi.spyOn(store, "run");
    const locks = createLocks({ store });
    const turn = locks.acquire(name, { ttlMs: 2000 });
    // The waiter joined the queue and polled once after opening its stream.
    await vi.waitFor(() => expect(run).toHaveResolvedTimes(2));
    await locks.acquire(elsewhere);
    await lease.release();

    const { expiresAt } = await turn;
    expect(expiresAt).toBeLessThanOrEqual((await holder.inspect(name)).holders[0]?.expiresAt ?? 0);
  });
});
