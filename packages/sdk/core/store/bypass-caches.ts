import { systemClock } from "../clock.ts";

/** Every page and Web Worker has `crossOriginIsolated`. Servers don't, even if they define `window` for rendering. */
export function isBrowser(): boolean {
  return "crossOriginIsolated" in globalThis;
}

let requestCount = 0;

/**
 * Makes a server's request differ from every earlier one. Next.js's `force-cache` overrides "no-store", but its cache
 * key includes the headers. A browser gets no header, because it would need CORS permission.
 */
export function uniqueRequestHeader(): Record<string, string> {
  if (isBrowser()) return {};
  // The time distinguishes processes that share a cache. Prerendering in Next.js forbids `Date` and random values.
  return { "holdfast-request": `${systemClock.now() + performance.timeOrigin}-${++requestCount}` };
}

let memoizedNoCacheInit: { cache?: RequestCache } | undefined;

/** Bypasses the cache of a browser or a framework such as Next.js, unless the runtime would reject the option. */
export function noCacheRequestInit(method: string): { cache?: RequestCache } {
  // Browsers never cache a POST, and "no-store" would make them repeat the CORS preflight every time.
  if (method === "POST" && isBrowser()) return {};
  // Check only once: in Node, the first access to `Request` is slow.
  memoizedNoCacheInit ??= supportsNoStoreCacheMode() ? { cache: "no-store" } : {};
  return memoizedNoCacheInit;
}

/** Some workerd versions have `Request.cache` but throw for "no-store", so the property alone proves nothing. */
function supportsNoStoreCacheMode(): boolean {
  try {
    return "cache" in Request.prototype && !!new Request("https://a.invalid", { cache: "no-store" });
  } catch {
    return false;
  }
}
