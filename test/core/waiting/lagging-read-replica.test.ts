import { Redis } from "@upstash/redis";
import { afterEach, expect, test, vi } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { untilWaiting } from "./waiter-and-queue-helpers.ts";

const SYNC_TOKEN = "upstash-sync-token";

/** Puts a read region in front of the gateway. Its replica only catches up when a sync token requires it. */
function addReadRegion(): void {
  const primary = globalThis.fetch;
  const writes: { key: string; value: string; version: number }[] = [];
  let version = 0;
  vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
    if (String(url).includes("/subscribe/")) return primary(url, init);
    const [verb, key, value] = JSON.parse(String(init.body));
    if (verb === "get") {
      const synced = Number(new Headers(init.headers).get(SYNC_TOKEN));
      const seen = writes.findLast((write) => write.key === key && write.version <= synced);
      return Response.json({ result: seen?.value ?? null }, { headers: { [SYNC_TOKEN]: String(synced) } });
    }
    const response = await primary(url, init);
    version++;
    if (verb === "set") writes.push({ key, value, version });
    const headers = { [SYNC_TOKEN]: String(version) };
    return new Response(await response.text(), { status: response.status, headers });
  });
}

/** Emulates client versions that send the sync token from before their latest request. */
function sendTokenLate(redis: Redis): void {
  type Request = (request: object) => Promise<unknown>;
  const { client } = redis as unknown as { client: { headers: object; request: Request } };
  const request = client.request.bind(client);
  client.request = (given) => request({ ...given, headers: { ...client.headers } });
}

onEveryEngine("upstashStore with a lagging read replica", (fixture) => {
  afterEach(() => void vi.unstubAllGlobals());

  test.each([
    ["a long lease", 30_000, () => {}],
    ["a lease no longer than claimMs", 2000, () => {}],
    ["a client that sends the sync token late", 30_000, sendTokenLate],
  ])("a new holder reads the previous holder's write, with %s", async (_, ttlMs, prepare) => {
    addReadRegion();
    const name = fixture.name();
    const options = { url: fixture.gateway.url, token: TOKEN, enableAutoPipelining: false };
    const [first, second] = [1, 2].map(() => new Redis({ ...options, responseEncoding: false })) as [
      Redis,
      Redis,
    ];
    prepare(second);
    const locksOf = (redis: Redis) => createLocks({ store: upstashStore(redis) });

    const lease = await locksOf(first).acquire(name);
    const read = locksOf(second).request(name, { ttlMs }, () => second.get(name));
    await untilWaiting(fixture, name, 1);
    // The waiter polls once when its stream opens. After that, it only learns of the grant by notification.
    await new Promise((resolve) => setTimeout(resolve, 1500));
    await first.set(name, "written");
    await lease.release();
    expect(await read).toBe("written");
  });
});
