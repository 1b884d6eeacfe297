import { readFile } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import { createLocks, type RestStoreOptions, restStore } from "../../packages/sdk/core/index.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";

// docs/reference/errors.md must explain the exact error messages for common beginner mistakes.

const page = await readFile(new URL("../../docs/reference/errors.md", import.meta.url), "utf8");
const table = page.split("\n\n").find((part) => part.includes("| `found no database` |")) ?? "";
const documented = [...table.matchAll(/^\| `(.+?)` \|/gm)].map(([, text = ""]) => text);

onRealEngine("error messages for common beginner mistakes", (f) => {
  const store = (options: Partial<RestStoreOptions>) =>
    restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 }, ...options });
  const take = (options: Partial<RestStoreOptions>) =>
    createLocks({ store: store(options) }).acquire(f.name(), { waitMs: 1000 });
  const locks = () => f.client().locks;

  const mistakes: Record<string, () => unknown> = {
    "missing environment variables": () => createLocks({ env: {} }).acquire("x"),
    "an undefined URL": () => take({ url: undefined }),
    "a rediss:// URL instead of the REST URL": () =>
      take({ url: "rediss://default:secret@example.upstash.io:6379" }),
    "an Upstash console URL instead of the REST URL": () =>
      take({ url: "https://console.upstash.com/redis/1234" }),
    "a REST URL with an extra path": () => take({ url: `${f.gateway.url}/redis/1234` }),
    "a token in quotes": () => take({ token: `"${TOKEN}"` }),
    "a token for a different database": () => take({ token: "of-another-database" }),
    "a request to a Worker in the same Cloudflare zone": () =>
      take({ fetch: async () => new Response("error code: 1042", { status: 404 }) }),
    "a runtime without fetch": async () => {
      vi.stubGlobal("fetch", undefined);
      await take({}).finally(() => vi.unstubAllGlobals());
    },
    "passing a store instead of an options object": () => createLocks(store({}) as never),
    "passing the callback before the options": () =>
      locks().request("x", (() => 1) as never, { ttlMs: 1000 } as never),
    "a misspelled option": () => locks().acquire("x", { ttl: 30 } as never),
    "waitMs given in seconds": async () => {
      const { name } = await locks().acquire(f.name());
      return locks().acquire(name, { waitMs: 30 });
    },
    "ttlMs given in seconds": () => locks().acquire("x", { ttlMs: 5 }),
    "acquiring a lock while already holding it": () => {
      const client = locks();
      return client.request("nested", () => client.acquire("nested", { waitMs: 2000 }));
    },
  };

  it.each(Object.entries(mistakes))("docs/reference/errors.md explains the error for %s", async (_, make) => {
    const error = await (async () => make())().then(
      () => expect.fail("expected an error"),
      (error) => error,
    );
    const explained = documented.filter((text) => error.message.includes(text));
    expect(explained, error.message).toHaveLength(1);
    expect(error.message).not.toMatch(/secret|of-another-database/);
  });

  it("docs/reference/errors.md lists as many messages as there are tested mistakes", () => {
    expect(documented).toHaveLength(Object.keys(mistakes).length);
  });
});
