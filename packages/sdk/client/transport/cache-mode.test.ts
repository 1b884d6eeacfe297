import { afterEach, expect, it, vi } from "vitest";
import { restStore, systemClock } from "../../core/index.ts";
import { fixedToken } from "./auth-tokens.ts";
import { createTransport } from "./transport.ts";

afterEach(() => void vi.unstubAllGlobals());

/** Returns the `cache` option of each kind of request. */
async function cacheModes(): Promise<Record<string, RequestCache | undefined>> {
  const modes: (RequestCache | undefined)[] = [];
  const fetch: typeof globalThis.fetch = async (_, init) => {
    modes.push(init?.cache);
    return Response.json({ result: 1 });
  };
  const transport = createTransport({
    url: "https://locks.example/",
    fetch,
    tokens: fixedToken("key"),
    timeoutMs: 1000,
    retry: { retries: 0, minDelayMs: 0, maxDelayMs: 0 },
    clock: systemClock,
  });
  await transport.call({ path: "v1/leases/extend", body: {} }, {}, () => true);
  await transport.call({ method: "GET", path: "v1/locks/a" }, {}, () => true);
  await transport.open({ path: "v1/wake-ups", body: {} }, new AbortController().signal);
  const script = { name: "test", source: "return 1", digest: "plain", keyLockingDigest: "flagged" };
  await restStore({ url: "https://redis.example", token: "token", fetch }).run(script, [], [], {});
  const [write, read, stream, database] = modes;
  return { write, read, stream, database };
}

it("a server bypasses the cache for every request, even if it defines window and document", async () => {
  vi.stubGlobal("window", globalThis);
  vi.stubGlobal("document", new EventTarget());
  expect(new Set(Object.values(await cacheModes()))).toEqual(new Set(["no-store"]));
});

it("a browser bypasses the cache only for reads, since it never caches a POST", async () => {
  vi.stubGlobal("crossOriginIsolated", false);
  expect(await cacheModes()).toEqual({
    write: undefined,
    read: "no-store",
    stream: undefined,
    database: undefined,
  });
});
