import { describe, expect, it } from "vitest";
import { Redlock } from "../../packages/sdk/compat/redlock/index.ts";
import { Redlock as Redlock4 } from "../../packages/sdk/compat/redlock-4/index.ts";
import { sleep, systemClock } from "../../packages/sdk/core/clock.ts";
import type { Locks } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";

// This runs under virtual time, so a slow machine can't use up the two seconds that the default settings allow.

const CHECKOUT_MS = 100;
const ROUND_TRIP_MS = 10;

type Buy = (locks: Locks, items: string[], checkOut: () => Promise<void>) => Promise<void>;

const classes: Record<string, Buy> = {
  "redlock 5": (locks, items, checkOut) => new Redlock([locks]).using(items, 10_000, checkOut),
  async "redlock 4"(locks, items, checkOut) {
    const lock = await new Redlock4([locks]).lock(items, 10_000);
    await checkOut();
    await lock.unlock();
  },
};

const delayedFetch: typeof fetch = (input, init) =>
  sleep(systemClock, ROUND_TRIP_MS).then(() => fetch(input, init));

onEveryEngine(
  "concurrent checkouts that lock overlapping sets of items, with default settings",
  (fixture) => {
    describe.each(Object.entries(classes))("the replacement for %s", (_, buy) => {
      // Each letter is an item.
      it.each([
        ["the same items", "ab ba ab ba ab ba ab ba ab ba ab ba"],
        ["one popular item", "am bm cm dm em fm mu mv mw mx my mz"],
        ["a cycle", "ab bc ca ab bc ca ab bc ca ab bc ca"],
        ["three of five items", "abc cde ade bce abd bcd ace bde abe acd abc cde"],
        ["mixed sizes", "a abc bd c acd b ab d bcd cd ad bc"],
      ])(
        "completes all 12 checkouts with no item held twice, for baskets with %s",
        async (_shape, baskets) => {
          const shop = fixture.name();
          const inUse = new Set<string>();
          const purchases = baskets.split(" ").map((basket) => {
            const items = [...basket].map((item) => `${shop}:${item}`);
            return buy(fixture.client({ fetch: delayedFetch }).locks, items, async () => {
              expect(items.filter((item) => inUse.has(item))).toEqual([]);
              for (const item of items) inUse.add(item);
              await sleep(systemClock, CHECKOUT_MS);
              for (const item of items) inUse.delete(item);
            });
          });
          const results = await Promise.allSettled(purchases);
          expect(results).toEqual(Array(12).fill({ status: "fulfilled", value: undefined }));
        },
      );

      it.each([50, 300])(
        "acquires two items that other clients keep locking for %i ms at a time",
        async (holdMs) => {
          const items = [fixture.name(), fixture.name()];
          const newClient = () => fixture.client({ fetch: delayedFetch }).locks;
          let isOpen = true;
          const regulars = [...items, ...items].map(async (item) => {
            const locks = newClient();
            while (isOpen) await buy(locks, [item], () => sleep(systemClock, holdMs));
          });
          await sleep(systemClock, CHECKOUT_MS);
          const [basket] = await Promise.allSettled([buy(newClient(), items, async () => {})]);
          isOpen = false;
          await Promise.all(regulars);
          expect(basket).toEqual({ status: "fulfilled", value: undefined });
        },
      );
    });
  },
);
