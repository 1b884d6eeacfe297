import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

afterEach(() => void vi.unstubAllGlobals());

// These outages last long enough that probes would otherwise be ten seconds apart.
onEveryEngine("P15 if new connections hang", (fixture) => {
  it.each([45_000, 60_000, 300_000])(
    "a lease of %i ms survives an outage that ends two seconds before it",
    async (ttlMs) => {
      let isDown = false;
      const gatewayFetch = fetch;
      vi.stubGlobal("fetch", (_: string, init: RequestInit) =>
        isDown || init.keepalive === false ? new Promise(() => {}) : gatewayFetch(fixture.gateway.url, init),
      );
      const store = restStore({ url: `https://${crypto.randomUUID()}.test`, token: TOKEN });
      const lease = await createLocks({ store }).acquire(fixture.name(), { ttlMs, renew: true });
      isDown = true;
      await sleep(lease.remainingMs() - 2000);
      isDown = false;
      await sleep(5000);
      expect(await lease.release()).toBe("released");
    },
  );
});
