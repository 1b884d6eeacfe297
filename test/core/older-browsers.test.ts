import { fileURLToPath } from "node:url";
import { createContext, runInContext } from "node:vm";
import { beforeAll, expect, it, vi } from "vitest";
import type * as core from "../../packages/sdk/core/index.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

let code: string;
beforeAll(async () => {
  const input = fileURLToPath(new URL("../../packages/sdk/core/index.ts", import.meta.url));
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

/** The original AbortSignal, without `reason`, which React Native still uses. */
class OldSignal extends EventTarget {
  static readonly aborted = new WeakSet<OldSignal>();
  get aborted(): boolean {
    return OldSignal.aborted.has(this);
  }
}
class OldController {
  readonly signal = new OldSignal();
  abort(): void {
    if (this.signal.aborted) return;
    OldSignal.aborted.add(this.signal);
    this.signal.dispatchEvent(new Event("abort"));
  }
}

/** Like React Native's fetch, resolves only after the whole body arrives, so an event stream never resolves. */
async function fetchWhole(url: string, { signal, ...init }: RequestInit): Promise<Response> {
  const bridge = new AbortController();
  signal?.addEventListener("abort", () => bridge.abort());
  const response = await fetch(url, { ...init, signal: bridge.signal });
  const text = await response.text();
  const { ok, status, headers } = response;
  return { ok, status, headers, text: async () => text } as Response;
}

onEveryEngine("the SDK without AbortSignal.reason or streaming fetch, as in React Native", (f) => {
  const load = () => {
    const { holdfast } = loadInOlderBrowser({ AbortController: OldController, fetch: fetchWhole });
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

  it("rejects with an AbortError and leaves the queue when a wait is aborted", async () => {
    const name = f.name();
    const { locks } = f.client();
    await locks.acquire(name);
    const cancel = new OldController();
    const waiting = load()
      .acquire(name, { signal: cancel.signal as unknown as AbortSignal })
      .catch((error) => error);
    await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(1));
    cancel.abort();
    expect(await waiting).toMatchObject({ name: "AbortError" });
    await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(0));
  });

  it("provides reason and throwIfAborted() on a signal that was passed to request()", async () => {
    const cancel = new OldController();
    const signal = cancel.signal as unknown as AbortSignal;
    const { locks } = f.client();
    await locks.request(f.name(), { signal }, () => {});
    expect(signal.reason).toBeUndefined();
    expect(() => signal.throwIfAborted()).not.toThrow();
    cancel.abort();
    expect(signal.reason).toMatchObject({ name: "AbortError" });
    await expect(async () => signal.throwIfAborted()).rejects.toBe(signal.reason);
  });

  it("aborts lease.signal with a 'lost' error as its reason when the lease expires", async () => {
    const lease = await load().acquire(f.name(), { ttlMs: 500 });
    await new Promise((resolve) => lease.signal.addEventListener("abort", resolve));
    expect(lease.signal.reason).toMatchObject({ code: "lost", reason: "expired" });
    expect(() => lease.signal.throwIfAborted()).toThrow(/was lost/);
  });
});
