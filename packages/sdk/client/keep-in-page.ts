import { hasCode } from "../core/errors.ts";
import type { Lease } from "../core/index.ts";
import { resendAfterMs } from "../core/lease/renewer.ts";

/** The lease time while the page is visible, which is how long a crashed page blocks the lock. */
export const SEEN_MS = 15_000;
/** A hidden page gets its timers once a minute, and a frozen one none, so the lease must last longer than that. */
const FROZEN_MS = 150_000;
/** Browsers slow the timers of a hidden page after 10 s at the earliest, so a short switch changes nothing. */
const HIDDEN_MS = 5000;
/** Renew when this share of the lease is left. */
const RENEW_AT = 2 / 3;

/**
 * Renews a lease until it is released or lost: for 15 s at a time while the page is visible, and for 150 s while it
 * is hidden or frozen, since browsers then run it once a minute or not at all. Acquire the lease without `renew` and
 * with a `ttlMs` of 15,000. If the key's `maxTtlMs` is smaller, that applies. Extend an adopted lease first.
 *
 * @example
 * const lease = await client.acquire("document:42", { ttlMs: 15_000, waitMs: Number.POSITIVE_INFINITY });
 * keepInPage(lease);
 */
export function keepInPage(lease: Lease): void {
  const page = typeof document === "object" ? document : undefined;
  let hidden = false;
  /** The longest lease that the key allows, as far as known. */
  let maxTtlMs = FROZEN_MS;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let hiding: ReturnType<typeof setTimeout> | undefined;
  const grantedMs = Math.min(lease.remainingMs(), SEEN_MS);

  const ttlMs = () => Math.min(hidden ? FROZEN_MS : SEEN_MS, maxTtlMs);

  function schedule(pauseMs = 0): void {
    clearTimeout(timer);
    timer = setTimeout(renew, Math.max(lease.remainingMs() - ttlMs() * RENEW_AT, pauseMs));
  }

  async function renew(): Promise<void> {
    if (lease.remainingMs() === 0) return end();
    // In case this request gets no answer.
    schedule(resendAfterMs(lease.remainingMs()));
    const requestedMs = ttlMs();
    try {
      await lease.extend(requestedMs);
    } catch (error) {
      if (hasCode(error, "invalid-argument"))
        maxTtlMs = requestedMs > SEEN_MS ? Math.max(requestedMs / 2, SEEN_MS) : grantedMs;
    }
    // Retry soon if the renewal failed, or if the page was hidden meanwhile.
    schedule(Math.min(1000, lease.remainingMs() / 3));
  }

  function hide(): void {
    if (hidden) return;
    hidden = true;
    void renew();
  }

  function onVisibilityChange(): void {
    clearTimeout(hiding);
    if (page?.visibilityState === "hidden") {
      hiding = setTimeout(hide, HIDDEN_MS);
      return;
    }
    hidden = false;
    schedule();
  }

  function end(): void {
    clearTimeout(timer);
    clearTimeout(hiding);
    page?.removeEventListener("visibilitychange", onVisibilityChange);
    page?.removeEventListener("freeze", hide);
  }

  page?.addEventListener("visibilitychange", onVisibilityChange);
  page?.addEventListener("freeze", hide);
  onVisibilityChange();
  schedule();
}
