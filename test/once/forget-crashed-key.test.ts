import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { createLocks, restStore, type Store } from "../../packages/sdk/core/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

onEveryEngine("once.forget", (f) => {
  describe.each<[string, () => Store]>([
    ["Redis", () => restStore({ url: f.gateway.url, token: TOKEN })],
    ["the memory store", () => memoryStore()],
  ])("on %s", (_, createStore) => {
    it("clears a crashed key as soon as its lease has expired", async () => {
      const [store, key, began] = [createStore(), f.name(), gate()];
      let hasCrashed = false;
      const run: Store["run"] = (...request) => (hasCrashed ? new Promise(() => {}) : store.run(...request));
      const crash = () => {
        hasCrashed = true;
        began.open();
        return new Promise(() => {});
      };
      createOnce({ store: { ...store, run } })(key, crash, { ttlMs: 1000 }).catch(() => {});
      await began.opened;
      const once = createOnce({ store });
      expect(await once.forget(key)).toBe(false);
      await sleep(1100);
      expect(await once.forget(key)).toBe(true);
      expect(await once.peek(key)).toEqual({ state: "free" });
    });

    it.each([2, 3, 4, 5])("keeps a crashed key if a retry starts before request %i", async (retryAt) => {
      const [store, key, began, retried, finish] = [createStore(), f.name(), gate(), gate(), gate()];
      const once = createOnce({ store });
      once(key, () => new Promise(() => began.open()), { ttlMs: 600_000 }).catch(() => {});
      await began.opened;
      await createLocks({ store }).forceRelease(`once:${key}`);
      let [requestCount, retry] = [0, Promise.resolve<unknown>(undefined)];
      const run: Store["run"] = async (...request) => {
        if (++requestCount === retryAt) {
          retry = once(key, () => Promise.resolve(retried.open()).then(() => finish.opened));
          await retried.opened;
        }
        return store.run(...request);
      };
      expect(await createOnce({ store: { ...store, run } }).forget(key)).toBe(false);
      finish.open();
      expect(await retry).toMatchObject({ outcome: "ran", recorded: true });
    });

    it("keeps a running key whose lock is in another store", async () => {
      const once = createOnce({ store: createStore(), locks: createLocks({ store: memoryStore() }) });
      const key = f.name();
      const { result } = await once(key, () => sleep(120_000).then(() => once.forget(key)));
      expect(result).toBe(false);
    });
  });
});
