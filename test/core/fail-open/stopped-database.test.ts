import { Redis as Upstash } from "@upstash/redis";
import { Redis } from "ioredis";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { captureWarnings, outcomeOf, RATE_LIMITED_ERRORS } from "./outage-and-outcome-helpers.ts";

captureWarnings();

onEveryEngine("lockedIfPossible on a database that Upstash has stopped", (f) => {
  const HTTP_STORES = {
    restStore: () => restStore({ url: f.gateway.url, token: TOKEN }),
    upstashStore: () => upstashStore(new Upstash({ url: f.gateway.url, token: TOKEN })),
  };

  async function expectOutage(store: Store): Promise<void> {
    const locks = createLocks({ store });
    for (const waitMs of [0, 60_000]) {
      const [name, started] = [f.name(), Date.now()];
      const outcomes = await Promise.all([1, 2, 3].map(() => outcomeOf(locks, name, { waitMs })));
      expect(outcomes).toEqual(Array(3).fill("unlocked"));
      expect(Date.now() - started).toBeLessThan(2900);
      expect(console.warn).toHaveBeenLastCalledWith(expect.stringContaining("temporarily rate-limited"));
    }
    const started = Date.now();
    await expect(locks.acquire(f.name(), { waitMs: 20_000 })).rejects.toMatchObject({ code: "unavailable" });
    expect(Date.now() - started, "other calls keep retrying").toBeGreaterThan(19_000);
  }

  describe.each(RATE_LIMITED_ERRORS)("%s", (error) => {
    describe.each(Object.entries(HTTP_STORES))("over %s", (_, create) => {
      it.each([200, 400, 401, 402, 403, 413, 429, 503])(
        "runs without a lease if the error comes with HTTP %i",
        async (status) => {
          vi.stubGlobal("fetch", async () => Response.json({ error }, { status }));
          onTestFinished(() => void vi.unstubAllGlobals());
          await expectOutage(create());
        },
      );
    });

    it("runs without a lease if the error comes over TCP", async () => {
      const client = new Redis({ lazyConnect: true });
      vi.spyOn(client, "sendCommand").mockImplementation(() => Promise.reject(new Error(error)));
      await expectOutage(ioredisStore(client));
    });
  });
});
