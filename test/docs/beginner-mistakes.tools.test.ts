import { readFile } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import { createLocks, type RestStoreOptions, restStore } from "../../packages/sdk/core/index.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";

// docs/reference/errors.md must explain the exact error messages for common beginner mistakes.

const page = await readFile(new URL("../../docs/reference/errors.md", import.meta.url), "utf8");
const table = page.split("\n\n").find((part) => part.includes("| `found no database` |")) ?? "";
const documented = [...table.matchAll(/^\| `(.+?)` \|/gm)].map(([, text = ""]) => text);

onRealEngine("mistakes of beginners", (f) => {
  const store = (options: Partial<RestStoreOptions>) =>
    restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 }, ...options });
  const take = (options: Partial<RestStoreOptions>) =>
    createLocks({ store: store(options) }).acquire(f.name(), { waitMs: 1000 });
  const locks = () => f.client().locks;

  const mistakes: Record<string, () => unknown> = {
    "no variables": () => createLocks({ env: {} }).acquire("x"),
    "an unset variable": () => take({ url: undefined }),
    "the URL for TCP": () => take({ url: "rediss://default:secret@example.upstash.io:6379" }),
    "a URL with a path": () => take({ url: "https://console.upstash.com/redis/1234" }),
    "a superfluous path": () => take({ url: `${f.gateway.url}/redis/1234` }),
    "a token in quotes": () => take({ token: `"${TOKEN}"` }),
    "a token of another database": () => take({ token: "of-another-database" }),
    "a Worker in the same zone": () =>
      take({ fetch: async () => new Response("error code: 1042", { status: 404 }) }),
    "a runtime without fetch": async () => {
      vi.stubGlobal("fetch", undefined);
      await take({}).finally(() => vi.unstubAllGlobals());
    },
    "a store instead of options": () => createLocks(store({}) as never),
    "the function ahead of the options": () =>
      locks().request("x", (() => 1) as never, { ttlMs: 1000 } as never),
    "a misspelt option": () => locks().acquire("x", { ttl: 30 } as never),
    "seconds for a wait": async () => {
      const { name } = await locks().acquire(f.name());
      return locks().acquire(name, { waitMs: 30 });
    },
    "seconds for a lease": () => locks().acquire("x", { ttlMs: 5 }),
    "a lock inside itself": () => {
      const client = locks();
      return client.request("nested", () => client.acquire("nested", { waitMs: 2000 }));
    },
  };

  it.each(Object.entries(mistakes))("%s", async (_, make) => {
    const error = await (async () => make())().then(
      () => expect.fail("expected an error"),
      (error) => error,
    );
    const explained = documented.filter((text) => error.message.includes(text));
    expect(explained, error.message).toHaveLength(1);
    expect(error.message).not.toMatch(/secret|of-another-database/);
  });

  it("docs/reference/errors.md explains no other text", () => {
    expect(documented).toHaveLength(Object.keys(mistakes).length);
  });
});
