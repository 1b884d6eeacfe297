import { expect, it } from "vitest";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

const HELD_UP_MS = 1200;

onEveryEngine("a client whose locks are on shards with different clocks", (f) => {
  /**
   * Delays notifications and puts the lock `elsewhere` on a server whose clock is 30 s behind.
   *
   * @param onCaughtUp - Called once a waiter has polled with its stream open. From then on, it relies on notifications.
   */
  function shards(elsewhere: string, onCaughtUp: () => void): Store {
    const store = restStore({ url: f.gateway.url, token: TOKEN }) as Required<Store>;
    let isListening = false;
    return {
      async run(script, keys, args, options) {
        const wasListening = isListening;
        const reply = await store.run(script, keys, args, options);
        if (wasListening) onCaughtUp();
        if (!keys[0]?.includes(elsewhere) || !Array.isArray(reply) || reply[0] !== "granted") return reply;
        return [...reply.slice(0, -1), Number(reply.at(-1)) - 30_000];
      },
      async subscribe(channel, onMessage, signal) {
        const deliverLate = (text: string) => setTimeout(onMessage, HELD_UP_MS, text);
        const subscription = await store.subscribe(channel, deliverLate, signal);
        isListening = true;
        return subscription;
      },
    };
  }

  it("P1 computes the expiry of a lease granted by notification from the clock of that lock's shard", async () => {
    const [name, elsewhere] = [f.name(), f.name()];
    const holder = f.client().locks;
    const lease = await holder.acquire(name);
    const caughtUp = gate();
    const locks = createLocks({ store: shards(elsewhere, caughtUp.open) });
    const turn = locks.acquire(name, { ttlMs: 2000 });
    await Promise.race([caughtUp.opened, turn]);
    await locks.acquire(elsewhere);
    await lease.release();

    const { expiresAt } = await turn;
    expect(expiresAt).toBeLessThanOrEqual((await holder.inspect(name)).holders[0]?.expiresAt ?? 0);
  });
});
