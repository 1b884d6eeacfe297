import { join } from "node:path";
import { createContext, runInContext } from "node:vm";
import { beforeAll, expect, it } from "vitest";
import type * as core from "../../packages/sdk/core/index.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

let code: string;
beforeAll(async () => {
  const input = join(import.meta.dirname, "../../packages/sdk/core/index.ts");
  code = (await bundleApp(input)).replace(/export \{(.*)\};?\s*$/s, (_, names: string) => {
    return `globalThis.holdfast = {${names.replace(/(\w+) as (\w+)/g, "$2: $1")}};`;
  });
});

/** Loads the package in a global scope that lacks `Symbol.asyncDispose`, as Safari does. */
function loadInOlderBrowser(globals: object = {}) {
  const { AbortController, AbortSignal, crypto, Event, Headers, performance, Response } = globalThis;
  const page = createContext({
    AbortController,
    AbortSignal,
    crypto,
    Event,
    Headers,
    performance,
    Response,
    console,
    URL,
    fetch: (...args: Parameters<typeof fetch>) => fetch(...args),
    setTimeout: (fn: () => void, ms: number) => setTimeout(fn, ms),
    clearTimeout: (timer: number) => clearTimeout(timer),
    ...globals,
  });
  runInContext(
    `const { Symbol: newer } = globalThis;
     const older = (text) => newer(text);
     for (const name of ["for", "iterator", "asyncIterator", "hasInstance", "toStringTag", "species", "toPrimitive"])
       older[name] = newer[name];
     globalThis.Symbol = older;`,
    page,
  );
  runInContext(`{${code}}`, page);
  // Apps polyfill the symbol after their imports.
  const asyncDispose: symbol = runInContext(`Symbol.asyncDispose = Symbol("Symbol.asyncDispose")`, page);
  return { holdfast: page.holdfast as typeof core, asyncDispose };
}

onEveryEngine("the SDK in a browser where Symbol.asyncDispose is polyfilled after import", (f) => {
  it("returns the request() result and releases the lock through the polyfilled symbol", async () => {
    const name = f.name();
    const { holdfast, asyncDispose } = loadInOlderBrowser();
    const { createLocks, restStore } = holdfast;
    const locks = createLocks({ store: restStore({ url: f.gateway.url, token: TOKEN }) });
    expect(await locks.request(name, async () => "saved")).toBe("saved");
    const lease = await locks.acquire(name, { waitMs: 0 });
    const inner = await locks.acquire(name, { within: lease });
    for (const disposable of [inner, lease, locks] as unknown as Record<symbol, () => Promise<void>>[])
      await disposable[asyncDispose]?.();
    expect((await f.client().locks.inspect(name)).held).toBe(false);
  });
});

/** Like React Native's fetch, resolves only after the whole body arrives, so an event stream never resolves. */
async function fetchWhole(url: string, { signal, ...init }: RequestInit): Promise<Response> {
  const bridge = new AbortController();
  signal?.addEventListener("abort", () => bridge.abort());
  const response = await fetch(url, { ...init, signal: bridge.signal });
  const text = await response.text();
  const { ok, status, headers } = response;
  return { ok, status, headers, text: async () => text } as Response;
}

onEveryEngine("the SDK without streaming fetch", (f) => {
  const load = () => {
    const { holdfast } = loadInOlderBrowser({ fetch: fetchWhole });
    return holdfast.createLocks({ store: holdfast.restStore({ url: f.gateway.url, token: TOKEN }) });
  };

  it("acquires a lock soon after its holder releases it", async () => {
    const name = f.name();
    const lease = await f.client().locks.acquire(name);
    const started = performance.now();
    setTimeout(() => lease.release(), 3000);
    const mine = await load().acquire(name, { waitMs: 15_000 });
    expect(performance.now() - started).toBeLessThan(5000);
    await mine.release();
  });
});

onEveryEngine("the SDK with a signal from an outdated AbortController polyfill", (f) => {
  it("rejects with invalid-argument if the signal lacks throwIfAborted()", async () => {
    const { locks } = f.client();
    const acquire = (signal: object) => locks.acquire(f.name(), { signal: signal as AbortSignal });
    const signal = Object.assign(new EventTarget(), { aborted: false });
    await expect(acquire(signal)).rejects.toMatchObject({ code: "invalid-argument" });
    await expect(acquire(Object.assign(signal, { throwIfAborted() {} }))).resolves.toBeDefined();
  });
});
