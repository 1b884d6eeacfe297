import { MAX_TIMER_MS } from "../../core/clock.ts";
import type { TimeLimit } from "./invocation-time-limit.ts";

interface VercelGlobals {
  readonly [requestContext: symbol]: { get?(): { readonly deadline?: string } | undefined } | undefined;
}

/**
 * Returns the time until Vercel terminates the current request, if known. `getDeadline()` in `@vercel/functions` reads
 * the same field.
 */
export function findVercelTimeLimit(): TimeLimit | undefined {
  const vercelContext = (globalThis as unknown as VercelGlobals)[
    Symbol.for("@vercel/request-context")
  ]?.get?.();
  const remainingMs = new Date(vercelContext?.deadline ?? Number.NaN).getTime() - Date.now();
  // This code is still running, so a past deadline isn't being enforced.
  return remainingMs > 0
    ? { ms: Math.min(remainingMs, MAX_TIMER_MS), settingName: "maxDuration" }
    : undefined;
}
