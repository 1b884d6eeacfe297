import { Redis } from "@upstash/redis";
import { afterEach, beforeEach, describe, expect, it, test } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { survey } from "../../packages/sdk/core/commands/index.ts";
import { createLocks, restStore, type Store } from "../../packages/sdk/core/index.ts";
import { KEY_LOCKING } from "../../packages/sdk/core/store/index.ts";
import { upstashStore } from "../../packages/sdk/upstash/index.ts";
import { type Fixture, onEveryEngine } from "../support/fixture.ts";
import { everyPage, listPages } from "../support/pages.ts";
import { STALL_MS } from "../support/stalls.ts";
import { eventually } from "../waiting/queue.ts";

// A database that holds every script to the keys it names: no script may scan, or look at what it finds.

const token = "token";
const stores: Record<string, (url: string) => Store> = {
  restStore: (url) => restStore({ url, token }),
  upstashStore: (url) => upstashStore(new Redis({ url, token, enableTelemetry: false })),
};

describe.each(Object.entries(stores))("strict key locking, over %s", (kind, storeOf) => {
  let gateway: Gateway;
  beforeEach(async () => {
    gateway = await startGateway({ port: 0, tokens: token, strictKeyLocking: true });
  });
  afterEach(() => gateway.close());

  test("names are listed and surveyed, page by page", async () => {
    const store = storeOf(gateway.url);
    const locks = createLocks({ store, namespace: kind });
    const names = Array.from({ length: 30 }, (_, i) => `report-${10 + i}`);
    await locks.acquireAll(names);
    await locks.semaphore("other", { permits: 3 }).acquire({ weight: 2 });

    const listed = (await listPages(locks, { prefix: "report-", limit: 10 })).flat();
    const surveyed = (await everyPage((from) => survey(store, kind, { limit: 10, ...from }))).flat();
    const held = listed.filter((lock) => lock.held).map(({ name }) => name);
    expect([...new Set(held)].sort()).toEqual(names);
    expect(Object.fromEntries(surveyed.map(({ name, used }) => [name, used]))).toEqual({
      ...Object.fromEntries(names.map((name) => [name, 1])),
      other: 2,
    });
  });
});

// Upstash documents two rules for a script under `allow-key-locking`. By the stricter one, it may use only the keys in
// KEYS, and none that it computes, even with the same hash tag.

/** Refuses keys of locks that are not in KEYS. */
const STRICT = `local redis = (function(engine)
  local declared = {}
  for _, key in ipairs(KEYS) do declared[key] = true end
  local function check(args)
    for _, arg in ipairs(args) do
      if KEYS[1] and string.sub(arg, 1, #KEYS[1]) == KEYS[1] and not declared[arg] then
        return { err = "ERR Dynamic keys are not allowed in Lua scripts when 'allow-key-locking' flag is set. Key was: " .. arg }
      end
    end
  end
  return {
    call = function(...) local wrong = check({...}) if wrong then return error(wrong.err, 0) end return engine.call(...) end,
    pcall = function(...) return check({...}) or engine.pcall(...) end,
    sha1hex = engine.sha1hex,
  }
end)(redis)
`;

/** The network to a database with the stricter rule. */
function strictFetch() {
  const sources = new Map<string, string>();
  let refused = 0;
  const fetch: typeof globalThis.fetch = async (url, init) => {
    if (String(url).includes("/subscribe/")) return globalThis.fetch(url, init);
    let [verb = "", text = "", ...rest] = JSON.parse(String(init?.body)) as string[];
    const isLocking = text.startsWith(KEY_LOCKING);
    if (verb === "EVAL" && isLocking) {
      const digest = await crypto.subtle.digest("SHA-1", new TextEncoder().encode(text));
      text = KEY_LOCKING + STRICT + text.slice(KEY_LOCKING.length);
      sources.set(Buffer.from(digest).toString("hex"), text);
    } else if (verb === "EVALSHA" && sources.has(text)) {
      verb = "EVAL";
      text = sources.get(text) ?? "";
    }
    const response = await globalThis.fetch(url, { ...init, body: JSON.stringify([verb, text, ...rest]) });
    if ((await response.clone().text()).includes("Dynamic keys")) refused++;
    return response;
  };
  return { fetch, refused: () => refused };
}

onEveryEngine("a database that refuses computed keys", (fixture: Fixture) => {
  it("P4 a call whose replies are lost leaves the name free", async () => {
    const { fetch, refused } = strictFetch();
    const { locks, network } = fixture.client({ fetch });
    const name = fixture.name();
    await (await locks.acquire(name)).release();
    const isAcquire = (commands: readonly (readonly string[])[]) => commands[0]?.includes("wait") === true;
    network.fail({ action: "drop-reply", times: Number.POSITIVE_INFINITY, when: isAcquire });
    await expect(locks.acquire(name, { waitMs: 300, ttlMs: 60_000 })).rejects.toThrow("did not answer");
    await eventually(async () => (await fixture.client().locks.inspect(name)).held, false);
    expect(refused()).toBeGreaterThan(0);
  });

  it("forgets a waiter that gave up, and grants the name to the next", async () => {
    const { fetch, refused } = strictFetch();
    const { locks } = fixture.client({ fetch });
    const name = fixture.name();
    const held = await locks.acquire(name);
    await expect(locks.acquire(name, { waitMs: 200 + STALL_MS })).rejects.toMatchObject({ code: "timeout" });
    await eventually(async () => (await fixture.client().locks.inspect(name)).waiting, 0);
    const next = locks.acquire(name, { waitMs: 10_000 });
    await held.release();
    await (await next).release();
    expect(refused()).toBeGreaterThan(0);
  });
});
