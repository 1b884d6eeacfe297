import { afterEach, beforeEach, describe, expect, it, type MockInstance, vi } from "vitest";
import { createLocksForApi } from "../../packages/sdk/core/create-locks.ts";
import { type LocksOptions, restStore } from "../../packages/sdk/core/index.ts";
import { createQuorum } from "../../packages/sdk/core/quorum/quorum.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

let warn: MockInstance<typeof console.warn>;
beforeEach(() => {
  warn = vi.spyOn(console, "warn").mockImplementation(() => {});
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  warn.mockRestore();
});

/** Each warning appears once per process, so every client gets a unique factory name. */
const newMaker = () => `createForgetful-${crypto.randomUUID()}`;
/** Excludes warnings from locks that other tests left running. */
const warnings = () =>
  warn.mock.calls.map(String).filter((text) => /^holdfast: create(Forgetful|Once|Cron)/.test(text));

onEveryEngine("the missing waitUntil warning on Lambda", (f) => {
  beforeEach(() => {
    vi.stubEnv("AWS_LAMBDA_FUNCTION_NAME", "pay");
    vi.stubEnv("VERCEL", undefined);
  });
  const connect = () => restStore({ url: f.gateway.url, token: TOKEN });
  const createClient = (options: LocksOptions = {}) =>
    createLocksForApi(newMaker(), { store: connect(), ...options });

  /** The queue entry is removed after the call rejects. */
  async function waitInVain(locks: ReturnType<typeof createClient>): Promise<void> {
    const [name, stop] = [f.name(), new AbortController()];
    await using _held = await f.client().locks.acquire(name);
    await expect(locks.acquire(name, { signal: stop.signal, onPlace: () => stop.abort() })).rejects.toThrow();
  }

  it("doesn't warn for calls that leave no background work", async () => {
    const [locks, name] = [createClient(), f.name()];
    await locks.request(name, async () => expect(await locks.tryAcquire(name)).toBeNull());
    await createOnce({ store: connect() })(f.name(), () => "done");
    await createCron({ store: connect() }).run({ job: f.name(), occurrence: "first" }, () => "done");
    expect(warnings()).toEqual([]);
  });

  it("warns only once for calls that leave background work", async () => {
    const locks = createClient();
    await waitInVain(locks);
    await waitInVain(locks);
    expect(warnings()).toEqual([expect.stringMatching(/Lambda freezes.*create.*{ …, waitUntil }/)]);
  });

  it("doesn't warn if the client has waitUntil", async () => {
    await waitInVain(createClient({ waitUntil() {} }));
    expect(warnings()).toEqual([]);
  });

  it("doesn't warn on Vercel, which also sets Lambda's environment variables", async () => {
    vi.stubEnv("VERCEL", "1");
    await waitInVain(createClient());
    expect(warnings()).toEqual([]);
  });

  it('request() with release: "background" rejects without waitUntil', async () => {
    const run = (options?: LocksOptions) =>
      createClient(options).request(f.name(), { release: "background" }, () => "done");
    await expect(run()).rejects.toThrow("needs waitUntil");
    expect(await run({ waitUntil() {} })).toBe("done");
  });
});

describe("a quorum without waitUntil", () => {
  function workInBackground(maker: string): void {
    const nodes = ["a", "b", "c"].map((host) => restStore({ url: `https://${host}.test`, token: TOKEN }));
    createQuorum(maker, nodes, {}).background(Promise.resolve());
  }

  it("warns about background work in a Worker", () => {
    vi.stubGlobal("WebSocketPair", class {});
    const maker = newMaker();
    workInBackground(maker);
    expect(warnings()).toEqual([expect.stringContaining(`${maker}({ …, waitUntil })`)]);
  });

  it("uses the waitUntil from Vercel's request context", () => {
    const waitUntil = vi.fn();
    vi.stubGlobal(Symbol.for("@vercel/request-context"), { get: () => ({ waitUntil }) });
    workInBackground(newMaker());
    expect(waitUntil).toHaveBeenCalledOnce();
  });
});
