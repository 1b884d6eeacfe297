import { Redis } from "@upstash/redis";
import { afterEach, expect, it, vi } from "vitest";
import { createLocks, restStore, type Store } from "../../packages/sdk/core/index.ts";
import { upstashStore } from "../../packages/sdk/stores/upstash/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

/**
 * Caches as Next.js does with `fetchCache = "force-cache"`: by URL, headers, and body, whatever the `cache` option. It
 * also removes the sync token, which would otherwise make requests differ.
 */
function forceCache(): void {
  const { fetch } = globalThis;
  const cache = new Map<string, { text: string; status: number }>();
  vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
    const key = JSON.stringify([url, [...new Headers(init.headers)], init.body]);
    let entry = cache.get(key);
    if (!entry) {
      const response = await fetch(url, init);
      entry = { text: await response.text(), status: response.status };
      if (response.ok) cache.set(key, entry);
    }
    return new Response(entry.text, entry);
  });
}

afterEach(() => void vi.unstubAllGlobals());

onEveryEngine("a framework that caches every request", (fixture) => {
  it.each<[string, (config: { url: string; token: string }) => Store]>([
    ["restStore", restStore],
    ["upstashStore", (config) => upstashStore(new Redis(config))],
  ])("doesn't hide a lost lease from a renewal through %s", async (_, createStore) => {
    forceCache();
    const locks = createLocks({ store: createStore({ url: fixture.gateway.url, token: TOKEN }) });
    const lease = await locks.acquire(fixture.name(), { ttlMs: 30_000 });
    for (let i = 0; i < 2; i++) await lease.extend();
    await fixture.client().locks.forceRelease(lease.name);
    await expect(lease.extend()).rejects.toMatchObject({ code: "lost" });
  });

  it("doesn't matter in a browser, which gets no header that would need CORS permission", async () => {
    vi.stubGlobal("crossOriginIsolated", false);
    const fetch = vi.fn(globalThis.fetch);
    await createLocks({ store: restStore({ url: fixture.gateway.url, token: TOKEN, fetch }) }).inspect("a");
    expect(fetch.mock.lastCall?.[1]?.headers).not.toHaveProperty("holdfast-request");
  });
});
