import { Redis as UpstashRedis } from "@upstash/redis";
import { Cluster, Redis } from "ioredis";
import { createClient } from "redis";
import { afterEach, describe, expect, it } from "vitest";
import {
  createGuard,
  createLocks,
  type LocksOptions,
  type RestStoreOptions,
  restStore,
} from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { ioredisStore, nodeRedisStore } from "../../packages/sdk/stores/redis/index.ts";
import { upstashStore } from "../../packages/sdk/stores/upstash/index.ts";
import {
  expectUsageRejection,
  expectUsageThrow,
  forbiddenFetch,
} from "../support/invalid-argument-assertions.ts";

const network = forbiddenFetch();
const rest = { url: "https://example.upstash.io", token: "token", fetch: network.fetch };
const store = restStore(rest);

afterEach(() => expect(network.requests, "requests that left").toEqual([]));

describe("P12 createLocks option validation", () => {
  const bad: [what: string, options: unknown, text: RegExp][] = [
    ["an undefined store", { store: undefined }, /createLocks needs a store: \{ store/],
    ["a store passed instead of the options object", store, /createLocks needs a store: \{ store/],
    ["a store factory passed instead of a store", { store: restStore }, /needs a store/],
    ["a URL and token passed without a store", rest, /createLocks needs a store: \{ store/],
    ["env combined with store", { store, env: {} }, /"store" or "env", not both/],
    ["an env that is not an object", { env: "production" }, /env must be an object/],
    ["a namespace with a space", { store, namespace: "my app" }, /namespace .* A-Z a-z 0-9/],
    ["a default out of range", { store, defaults: { ttlMs: 0 } }, /ttlMs .* 10 to 86400000/],
    ["a misspelled key in defaults", { store, defaults: { ttl: 1000 } }, /unknown default "ttl".*ttlMs/],
    [
      "metadata in defaults, which can only be set per call",
      { store, defaults: { metadata: 1 } },
      /unknown default "metadata"/,
    ],
    ["defaults that are not an object", { store, defaults: 30_000 }, /defaults must be an object/],
    [
      "conflicting defaults",
      { store, defaults: { ttlMs: 60_000, renew: { maxHoldMs: 1000 } } },
      /renew\.maxHoldMs/,
    ],
    ["a listener that is not a function", { store, onEvent: "log" }, /onEvent must be a function/],
    ["a waitUntil that is not a function", { store, waitUntil: {} }, /waitUntil must be a function/],
    ["an invalid clock", { store, clock: {} }, /clock/],
    ["a misspelled option", { store, onevent: () => {} }, /unknown createLocks option "onevent".*onEvent/],
  ];
  it.each(bad)("throws invalid-argument for %s", (_, options, text) => {
    expectUsageThrow(() => createLocks(options as LocksOptions), text);
  });

  it("rejects an acquire call whose ttlMs exceeds the default renew.maxHoldMs", async () => {
    const locks = createLocks({ store, defaults: { renew: { maxHoldMs: 60_000 } } });
    await expectUsageRejection(
      () => locks.acquire("name", { ttlMs: 90_000 }),
      /renew\.maxHoldMs .*at least ttlMs/,
    );
  });
});

describe("P12 restStore option validation", () => {
  const bad: [what: string, options: unknown, text: RegExp][] = [
    ["a url that is not a string", { ...rest, url: 6379 }, /url must be a string/],
    ["env combined with url and token", { ...rest, env: {} }, /don't combine env with url or token/],
    [
      "an unencrypted http:// Upstash URL",
      { ...rest, url: "HTTP://EU1-db.Upstash.io:80/" },
      /https:.*unencrypted/,
    ],
    ["a host without a protocol", { ...rest, url: "example.upstash.io" }, /url .*https:/],
    [
      "a rediss:// URL instead of the REST URL",
      { ...rest, url: "rediss://example.upstash.io:6379" },
      /to https:\/\/example.upstash.io,/,
    ],
    ["a url in quotes", { ...rest, url: '"https://example.upstash.io"' }, /url .*quotes/],
    [
      "the URL of an Upstash console page",
      { ...rest, url: "https://console.upstash.com/redis/1" },
      /url must be the host alone/,
    ],
    [
      "a url with a password",
      { ...rest, url: "https://u:p@example.upstash.io" },
      /url must be the host alone.*pass the token as `token`/,
    ],
    ["a token with a Bearer prefix", { ...rest, token: "Bearer token" }, /token/],
    ["a token with a line break inside", { ...rest, token: "to\nken" }, /token must be the value alone/],
    ["a token in quotes", { ...rest, token: '"token"' }, /token .*quotes/],
    [
      "a token prefixed with its environment variable name",
      { ...rest, token: "UPSTASH_REDIS_REST_TOKEN=token" },
      /token .*name/,
    ],
    [
      "a timeoutMs above the maximum timer delay",
      { ...rest, timeoutMs: 2_147_483_648 },
      /timeoutMs .*2147483647/,
    ],
    ["a misspelled retry option", { ...rest, retry: { retry: 5 } }, /"retry".*retries/],
    ["a fetch that is not a function", { ...rest, fetch: {} }, /fetch must be a function/],
    ["a misspelled option", { ...rest, timeout: 5000 }, /"timeout".*timeoutMs/],
  ];
  it.each(bad)("throws invalid-argument for %s", (_, options, text) => {
    expectUsageThrow(() => restStore(options as RestStoreOptions), text);
  });

  it.each(["\n", "\r\n", " ", "\t"])("trims the whitespace %j from url and token", async (blank) => {
    const sent: string[] = [];
    const store = restStore({
      url: `\ufeff${rest.url}${blank}`,
      token: `${blank}${rest.token}${blank}`,
      fetch: async (url, init) => {
        sent.push(`${url} ${new Headers(init?.headers).get("authorization")}`);
        return Response.json({ result: 1 });
      },
    });
    await store.run({ name: "x", source: "return 1", digest: "0", keyLockingDigest: "0" }, [], []);
    expect(sent).toEqual([`${new URL(rest.url).href} Bearer ${rest.token}`]);
  });
});

const clients: [string, () => unknown, string][] = [
  ["ioredis", () => new Redis({ lazyConnect: true }), "ioredisStore(client) from holdfast/redis"],
  [
    "ioredis Cluster",
    () => new Cluster([], { lazyConnect: true }),
    "ioredisStore(client) from holdfast/redis",
  ],
  ["node-redis", () => createClient(), "nodeRedisStore(client) from holdfast/redis"],
  [
    "@upstash/redis",
    () => new UpstashRedis({ url: "https://db.upstash.io", token: "token" }),
    "upstashStore(client) from holdfast/upstash",
  ],
];

const calls: [string, (client: never) => unknown][] = [
  ["createLocks", (store) => createLocks({ store })],
  ["createGuard", (store) => createGuard({ store })],
  ["createCron", (store) => createCron({ store })],
  ["ioredisStore", ioredisStore],
  ["nodeRedisStore", nodeRedisStore],
  ["upstashStore", upstashStore],
];

describe.each(clients)("P12 passing a raw %s client to the wrong function", (_, makeClient, right) => {
  it.each(calls.filter(([name]) => !right.startsWith(name)))(
    "%s throws an error that names the correct store adapter",
    (_, call) => {
      expect(() => call(makeClient() as never)).toThrow(
        expect.objectContaining({
          code: "invalid-argument",
          message: expect.stringContaining(`use ${right}`),
        }),
      );
    },
  );
});

it.each(calls)(
  "P12 %s throws an error that suggests memoryStore() if given a mock Redis client",
  (_, call) => {
    const fake = { set: async () => "OK", eval: async () => 1 };
    expectUsageThrow(() => call(fake as never), /memoryStore\(\) from holdfast\/memory/);
  },
);
