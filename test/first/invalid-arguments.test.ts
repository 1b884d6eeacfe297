import { afterEach, expect, it, vi } from "vitest";
import { quorumStore, restStore, type Store } from "../../packages/sdk/core/index.ts";
import { type IsFirstOptions, isFirst } from "../../packages/sdk/first/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

const forMs = 600_000;
const fetch = vi.fn();
const nodeAt = (port: number) => restStore({ url: `http://127.0.0.1:${port}`, token: "a-token", fetch });
const store = nodeAt(1);

afterEach(() => {
  vi.restoreAllMocks();
});

it.each<[string, unknown, unknown, RegExp]>([
  ["a missing key", undefined, { forMs, store }, /key must be a string of 1 to 400/],
  ["an empty key", "", { forMs, store }, /key must be a string/],
  ["a key over 400 characters", "k".repeat(401), { forMs, store }, /key must be a string/],
  ["missing options", "key", undefined, /isFirst\(key, \{ forMs: 600_000 \}\)/],
  ["a number instead of the options object", "key", forMs, /isFirst\(key, \{ forMs: 600_000 \}\)/],
  ["a missing forMs", "key", { store }, /forMs must be a whole number of milliseconds/],
  ["forMs: 0", "key", { forMs: 0, store }, /forMs must be .* from 10 to 31622400000, not 0/],
  ["forMs: Infinity", "key", { forMs: Number.POSITIVE_INFINITY, store }, /not Infinity/],
  ["the lock option ttlMs", "key", { ttlMs: forMs, store }, /unknown isFirst option "ttlMs"; valid: forMs/],
  ["an invalid namespace", "key", { forMs, store, namespace: "a b" }, /namespace must be/],
  ["an invalid signal", "key", { forMs, store, signal: {} }, /signal must be an AbortSignal/],
  ["store: undefined", "key", { forMs, store: undefined }, /isFirst needs a store/],
  ["store and env together", "key", { forMs, store, env: {} }, /"store" or "env", not both/],
  ["an env without database credentials", "key", { forMs, env: {} }, /UPSTASH_REDIS_REST_URL/],
  [
    "a quorum store",
    "key",
    { forMs, store: quorumStore([1, 2, 3].map(nodeAt)) },
    /Use a single-database store/,
  ],
])("isFirst rejects %s without sending a request", async (_, key, options, message) => {
  await expect(isFirst(key as string, options as IsFirstOptions)).rejects.toMatchObject({
    code: "invalid-argument",
    message: expect.stringMatching(message),
  });
  expect(fetch).not.toHaveBeenCalled();
});

it("isFirst sends each request through a memory store wrapper and stays correct if the wrapper duplicates it", async () => {
  const inner = memoryStore();
  const run = vi.fn<Store["run"]>((...request) => inner.run(...request).then(() => inner.run(...request)));
  const options = { forMs, store: { ...inner, run } };
  expect([await isFirst("key", options), await isFirst("key", options)]).toEqual([true, false]);
  expect(run).toHaveBeenCalledTimes(2);
});
