import { afterEach, expect, it, vi } from "vitest";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

const forMs = 600_000;

afterEach(() => {
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});

onEveryEngine("isFirst", (f) => {
  const newStore = () => restStore({ url: f.gateway.url, token: TOKEN });
  const variables = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
  const ttlOf = (key: string, namespace = "holdfast") =>
    f.gateway.command("PTTL", `${namespace}:{${key}}:first`);

  it("returns true for exactly one of many concurrent calls, separately for each key and namespace", async () => {
    const key = f.name();
    const answers = await Promise.all(
      Array.from({ length: 10 }, () => isFirst(key, { forMs, store: newStore() })),
    );
    expect(answers.filter(Boolean)).toHaveLength(1);
    expect(await isFirst(`${key}-other`, { forMs, store: newStore() })).toBe(true);
    expect(await isFirst(key, { forMs, store: newStore(), namespace: "other" })).toBe(true);
  });

  it("doesn't change the key's expiry on a duplicate call", async () => {
    const [key, store] = [f.name(), newStore()];
    await isFirst(key, { forMs, store });
    for (const otherMs of [10, 10 * forMs]) expect(await isFirst(key, { forMs: otherMs, store })).toBe(false);
    expect(await ttlOf(key)).toSatisfy((ms: number) => ms > forMs / 2 && ms <= forMs);
  });

  it("returns true again after forMs has elapsed", async () => {
    const [key, store] = [f.name(), newStore()];
    expect(await isFirst(key, { forMs: 50, store })).toBe(true);
    await vi.waitFor(async () => expect(await isFirst(key, { forMs, store })).toBe(true));
  });

  it("sends one request, billed as 2 commands for the first call and 3 for a duplicate", async () => {
    const network = faultyFetch();
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: network.fetch });
    async function price(key: string) {
      network.clear();
      await f.gateway.command("CONFIG", "RESETSTAT");
      await isFirst(key, { forMs, store });
      const stats = String(await f.gateway.command("INFO", "commandstats"));
      const counts = [...stats.matchAll(/cmdstat_(?!config|info)\S+?:calls=(\d+)/g)];
      return [network.requests.length, counts.reduce((sum, [, calls]) => sum + Number(calls), 0)];
    }
    await price(f.name());
    const key = f.name();
    expect(await price(key)).toEqual([1, 2]);
    expect(await price(key)).toEqual([1, 3]);
  });

  it("doesn't conflict with a lock or once() key of the same name, or appear in locks.list()", async () => {
    const [key, store] = [f.name(), newStore()];
    const locks = createLocks({ store });
    for (const name of [key, `once:${key}`]) expect(await isFirst(name, { forMs, store })).toBe(true);
    expect((await locks.list({ prefix: key })).locks).toEqual([]);
    await locks.acquire(key, { waitMs: 0 });
    expect(await createOnce({ store })(key, () => 1)).toMatchObject({ outcome: "ran" });
    await locks.forceRelease(key);
    expect(await isFirst(key, { forMs, store })).toBe(false);
  });

  it("reads the database and namespace from the env option, or from process.env on every call", async () => {
    const key = f.name();
    expect(await isFirst(key, { forMs, env: { ...variables(), HOLDFAST_NAMESPACE: "of-env" } })).toBe(true);
    for (const [name, value] of Object.entries(variables())) vi.stubEnv(name, value);
    expect(await isFirst(key, { forMs })).toBe(true);
    vi.stubEnv("HOLDFAST_NAMESPACE", "later");
    expect(await isFirst(key, { forMs })).toBe(true);
    for (const namespace of ["of-env", "holdfast", "later"])
      expect(await ttlOf(key, namespace)).toBeGreaterThan(0);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", "another-token");
    await expect(isFirst(key, { forMs })).rejects.toMatchObject({ code: "unauthorized" });
  });

  it("sends at most 50 requests, the Workers free plan limit, for 500 concurrent calls", async () => {
    const network = faultyFetch(globalThis.fetch);
    vi.stubGlobal("fetch", network.fetch);
    const env = variables();
    const answers = await Promise.all(Array.from({ length: 500 }, () => isFirst(f.name(), { forMs, env })));
    expect(answers).not.toContain(false);
    expect(network.requests.length).toSatisfy((count: number) => count > 0 && count <= 50);
  });
});
