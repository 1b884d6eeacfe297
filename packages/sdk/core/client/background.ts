import type { Background } from "../lease/clean-up.ts";
import { isWorkerd } from "../request-scope.ts";

type WaitUntil = (work: Promise<unknown>) => void;

/**
 * Keeps work alive that the platform would otherwise end with the response. `maker` is the public function or class that
 * was called.
 */
export function createBackground(maker: string, waitUntil: WaitUntil | undefined): Background {
  return (work) => {
    const settled = work.catch(() => {});
    warnWithoutWaitUntil(maker, waitUntil);
    try {
      (waitUntil ?? findWaitUntil())?.(settled);
    } catch (error) {
      // A failing `waitUntil` must not affect the lock.
      if (error instanceof TypeError) warnOnce(detached(maker));
    }
  };
}

/** False where work ends with the response: in a Worker that has not passed its `waitUntil`. */
export function canWorkInBackground(waitUntil: WaitUntil | undefined): boolean {
  return !isWorkerd() || (waitUntil ?? findWaitUntil()) !== undefined;
}

/**
 * A Worker ends unfinished work without an error, and the harm shows only under load or in an outage. So the first call
 * says it, while its author is still watching `wrangler dev`.
 */
export function warnWithoutWaitUntil(maker: string, waitUntil: WaitUntil | undefined): void {
  if (canWorkInBackground(waitUntil)) return;
  // The classes that replace other libraries have no such option.
  const advice = maker.startsWith("create")
    ? `Add it to the options: ${maker}({ …, waitUntil })`
    : `Give ${maker} locks in the place of its Redis client: createLocks({ env, waitUntil })`;
  warnOnce(
    `${maker} has no waitUntil, so this Worker stops renewals and clean-up when it has answered, and a name can stay ` +
      `locked until its lease expires. ${advice}, with import { waitUntil } from "cloudflare:workers".`,
  );
}

function detached(maker: string): string {
  return (
    `the waitUntil of ${maker} threw a TypeError, so work may end with the response. If it is a method, keep its ` +
    "object: waitUntil: (work) => ctx.waitUntil(work)."
  );
}

const warned = /* @__PURE__ */ new Set<string>();

/** Once per isolate, since many Workers create a client for each request. */
function warnOnce(message: string): void {
  if (warned.has(message)) return;
  warned.add(message);
  console.warn(`holdfast: ${message}`);
}

/** Vercel, and other hosts of Next.js, keep the `waitUntil` of the current request under these global symbols. */
const REQUEST_CONTEXTS = ["@vercel/request-context", "@next/request-context"];

type RequestContexts = Record<symbol, { get?(): { waitUntil?: WaitUntil } | undefined } | undefined>;

function findWaitUntil(): WaitUntil | undefined {
  for (const name of REQUEST_CONTEXTS) {
    const context = (globalThis as unknown as RequestContexts)[Symbol.for(name)]?.get?.();
    if (context?.waitUntil) return (work) => context.waitUntil?.(work);
  }
  return undefined;
}
