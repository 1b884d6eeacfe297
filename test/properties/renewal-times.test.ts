import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createLocks, type Lease, type Store } from "../../packages/sdk/core/index.ts";
import { recordingClock } from "./invalid-delay-detecting-clock.ts";

const MIN_RESEND_DELAY_MS = 500;

describe("P8 renewal timing", () => {
  const thousandths = (min: number, max: number) =>
    fc.integer({ min: min * 1000, max: max * 1000 }).map((n) => n / 1000);
  /** One client's leases. The longest TTL is at most 40 times the shortest. */
  const scenes = fc.record({
    scale: fc.constantFrom(1, 25, 100),
    leases: fc.array(
      fc.record({
        ttl: fc.integer({ min: 10, max: 400 }),
        /** maxHoldMs, in TTLs. */
        hold: fc.oneof(thousandths(1, 1.5), thousandths(1, 10)),
        /** When it is acquired, in TTLs. */
        after: thousandths(0, 2),
      }),
      { minLength: 1, maxLength: 6 },
    ),
    /** Response latency, as a fraction of the shortest TTL. */
    delay: thousandths(0, 0.2),
  });
  /** What the client knows about one of its leases. */
  interface Known {
    readonly ttlMs: number;
    readonly holdUntil: number;
    /** When the last answered request was sent, and how long the lease is safe from then. */
    sentAt: number;
    spanMs: number;
    /** When the latest renewal was sent, until it's answered. */
    unansweredSince?: number | undefined;
    answeredAt?: number;
    /**
     * When a resend was answered, if the next renewal was already due by then. That renewal was queued behind the
     * resend, so it's sent at that moment, even though the lease has just been extended.
     */
    unblockedAt?: number;
    lease?: Lease;
    endedAt?: number;
  }
  /** A renewal is due after a third of the lease, and can join a batch a quarter of the lease before that. */
  const isTooEarly = ({ sentAt, spanMs }: Known, now: number) => now - sentAt < spanMs / 12 - 1;
  /** Responses take 601 ms, which is just long enough for each renewal to be resent. */
  const queuedBehindResend = {
    scale: 25 as const,
    leases: [
      { ttl: 144, hold: 1.66, after: 1.113 },
      { ttl: 299, hold: 1.146, after: 0.765 },
    ],
    delay: 0.167,
  };
  /** An older request's response extends a lease between a renewal and its resend. */
  const extendedBeforeResend = {
    scale: 100 as const,
    leases: [
      { ttl: 29, hold: 9.098, after: 0.255 },
      { ttl: 113, hold: 2.038, after: 0.456 },
    ],
    delay: 0.199,
  };

  it("each renewal is sent before the lease expires, isn't sent too early, and never extends past maxHoldMs", async () => {
    let renewals = 0;
    await fc.assert(
      fc.property(scenes, async ({ scale, leases, delay }) => {
        const clock = recordingClock();
        const known = new Map<string, Known>();
        const violations: string[] = [];
        const shortestMs = Math.min(...leases.map(({ ttl }) => ttl)) * scale;

        const run: Store["run"] = async (script, keys, args, options) => {
          options?.onSend?.();
          const sentAt = clock.now();
          const names = keys
            .filter((key) => key.endsWith("}"))
            .map((key) => key.slice("holdfast:{".length, -1));
          const replies = names.map((name, i) => {
            if (script.name !== "extend") return 1;
            renewals++;
            const lease = known.get(name) as Known;
            const ttlMs = Number(args[3 * i + 2]);
            const leftMs = lease.sentAt + lease.spanMs - sentAt;
            const holdMs = lease.holdUntil - sentAt;
            if (leftMs <= 0) violations.push(`renewed ${-leftMs} ms after it ended`);
            const isResend = Math.round(sentAt - (lease.unansweredSince ?? sentAt)) >= MIN_RESEND_DELAY_MS;
            const wasDueEarlier = isResend || sentAt === lease.unblockedAt;
            lease.unansweredSince = sentAt;
            if (isTooEarly(lease, sentAt) && !wasDueEarlier && holdMs > lease.spanMs / 4)
              violations.push(`renewed with ${leftMs} ms of ${lease.spanMs} left`);
            if (ttlMs > Math.max(holdMs, 1) + 0.001 || ttlMs > lease.ttlMs)
              violations.push(`asked for ${ttlMs} ms with ${holdMs} ms of the hold left`);
            return ttlMs;
          });
          const delayMs = script.name === "acquire" ? 0 : delay * shortestMs;
          await new Promise<void>((resolve) => void clock.setTimeout(resolve, delayMs));
          for (const [i, name] of names.entries()) {
            const lease = known.get(name) as Known;
            const wasResend = sentAt < (lease.answeredAt ?? 0);
            lease.answeredAt = clock.now();
            if (lease.unansweredSince === sentAt) lease.unansweredSince = undefined;
            if (wasResend && !isTooEarly(lease, clock.now())) lease.unblockedAt = clock.now();
            const spanMs = (replies[i] ?? 0) * 0.99 - 2;
            if (sentAt + spanMs > lease.sentAt + lease.spanMs) Object.assign(lease, { sentAt, spanMs });
          }
          if (script.name !== "acquire") return replies;
          const lease = known.get(names[0] ?? "") as Known;
          Object.assign(lease, { sentAt, spanMs: lease.ttlMs * 0.99 - 2 });
          return ["granted", 1, lease.ttlMs, "owner", 0];
        };

        const locks = createLocks({ store: { run }, clock });
        for (const [i, { ttl, hold, after }] of leases.entries()) {
          const ttlMs = ttl * scale;
          const maxHoldMs = Math.floor(hold * ttlMs);
          clock.setTimeout(async () => {
            const mine: Known = { ttlMs, holdUntil: clock.now() + maxHoldMs, sentAt: 0, spanMs: 0 };
            known.set(`lease-${i}`, mine);
            const lease = await locks.tryAcquire(`lease-${i}`, { ttlMs, renew: { maxHoldMs } });
            if (!lease) return;
            mine.lease = lease;
            lease.signal.addEventListener("abort", () => {
              mine.endedAt = clock.now();
            });
          }, after * ttlMs);
        }
        await clock.advance(5000 * scale);

        expect(violations).toEqual([]);
        expect(clock.badDelays).toEqual([]);
        for (const { lease, ttlMs, holdUntil, endedAt } of known.values()) {
          // Held until maxHoldMs, minus the drift allowance and the last response's latency.
          expect(lease?.signal.reason).toMatchObject({ code: "lost", reason: "max-hold" });
          expect(endedAt).toBeLessThanOrEqual(holdUntil + 1);
          expect(endedAt).toBeGreaterThanOrEqual(holdUntil - 0.01 * ttlMs - 4 - delay * shortestMs);
        }
      }),
      { numRuns: 122, examples: [[queuedBehindResend], [extendedBeforeResend]] },
    );
    expect(renewals).toBeGreaterThan(1000);
  });
});
