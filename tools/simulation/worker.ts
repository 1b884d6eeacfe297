import type { Random, SimulatedClient } from "../../packages/dev/testing/simulation/index.ts";
import type { AcquireOptions } from "../../packages/sdk/core/index.ts";
import type { Chooser } from "./clients.ts";
import type { Choice, Held } from "./primitives.ts";
import type { ClientRecorder } from "./recorder.ts";

/** The parameters of a run's operations. Each run has its own, so that different loads and durations occur. */
export interface Habits {
  readonly names: readonly string[];
  readonly ttlMs: number;
  readonly holdMs: number;
  readonly pauseMs: number;
  /** Whether some waits may send only a few requests. */
  readonly sparing: boolean;
  /** Whether clients near the server sometimes take a name again and again without a pause, past those who wait. */
  readonly hasty: boolean;
}

export interface Work {
  readonly client: SimulatedClient;
  readonly choose: Chooser;
  readonly habits: Habits;
  readonly random: Random;
  readonly record: ClientRecorder;
  /** True once no operation may start. */
  done(): boolean;
}

/** One caller: acquires, holds, sometimes extends, and ends its lease in one of the ways in which programs do. */
export async function work({ client, choose, habits, random, record, done }: Work): Promise<void> {
  const sleep = (ms: number) =>
    new Promise<void>((resolve) => void client.clock.setTimeout(resolve, Math.max(ms, 0)));

  while (!done()) {
    await sleep(random.between(0, 2 * habits.pauseMs));
    const choice = choose(habits.names, random);
    const options = drawOptions();
    const verb = random.pick(["acquire", "acquire", "acquire", "request", "tryAcquire"] as const);
    if (habits.hasty && random.chance(0.3)) await inHaste(choice);
    else await operation(choice, choice[verb] ? verb : "acquire", options);
  }

  async function inHaste(choice: Choice): Promise<void> {
    const { ttlMs } = habits;
    for (let times = random.whole(5, 20); times > 0 && !done(); times--)
      await operation(choice, "acquire", { ttlMs, waitMs: Number.POSITIVE_INFINITY, fair: false }, 1);
  }

  async function operation(
    choice: Choice,
    verb: "acquire" | "tryAcquire" | "request",
    options: AcquireOptions,
    holdMs: number = habits.holdMs,
  ): Promise<void> {
    const { names, capacity, weight, patient = false } = choice;
    const fair = patient || (options.fair ?? true);
    const waits = patient || (verb !== "tryAcquire" && options.waitMs !== 0);
    const { ttlMs, claimMs = DEFAULT_CLAIM_MS, waitMs = Number.POSITIVE_INFINITY, maxWaiters } = options;
    const lastsMs = patient ? DAY_MS : lasts(options);
    const op = record.invoked({
      names,
      capacity,
      weight,
      fair,
      waits,
      claimMs: patient ? DEFAULT_CLAIM_MS : claimMs,
      ...(ttlMs !== undefined && { ttlMs }),
      ...(lastsMs !== undefined && { lastsMs }),
      ...(waits && !patient && maxWaiters !== undefined && { maxWaiters }),
      ...(waits && !patient && Number.isFinite(waitMs) && { waitMs }),
    });
    const asked = { ...options, metadata: op };
    try {
      if (verb === "request") {
        await choice.request?.(asked, async (held) => {
          record.granted(op, held);
          await hold(held, op, ttlMs, choice, holdMs);
          record.note({ type: "releasing", op });
        });
        // The result of this release is not known.
        return record.note({ type: "released", op, outcome: "unknown" });
      }
      const held = verb === "acquire" ? await choice.acquire(asked) : await tryAcquire(choice, asked);
      if (!held) return record.note({ type: "failed", op, turnedAway: true });
      record.granted(op, held);
      await hold(held, op, ttlMs, choice, holdMs);
      // Programs crash, return early, and forget. What renews itself is not forgotten: it would be held for a day.
      const renews = options.renew === true || patient;
      const limited = typeof options.renew === "object";
      if (renews || !random.chance(limited ? 0.15 : 0.04)) await letGo(held, op);
    } catch (error) {
      const { code, waitedMs = waitMs } = error as { code?: string; waitedMs?: number };
      // Also if the queue is full.
      const refused = !waits || (maxWaiters !== undefined && waitedMs < waitMs);
      const turnedAway = code === "refused" || (code === "timeout" && refused);
      record.note({ type: outcomeOf(error), op, ...(turnedAway && { turnedAway }) });
    }
  }

  async function tryAcquire(choice: Choice, options: AcquireOptions): Promise<Held | null> {
    const { waitMs: _, maxWaiters: __, maxRequests: ___, ...rest } = options;
    return (await choice.tryAcquire?.(rest)) ?? null;
  }

  async function hold(
    held: Held,
    op: string,
    usualMs: number | undefined,
    choice: Choice,
    holdMs: number,
  ): Promise<void> {
    await sleep(random.magnitude(0.2, 5) * holdMs);
    record.looked(op, held);
    if (choice.convert) await change(held, op, choice);
    if (!held.extend || !random.chance(0.2) || held.signal.aborted) return;
    const ttlMs = random.chance(0.5) ? undefined : Math.ceil(random.magnitude(10, 3 * habits.ttlMs));
    record.note({ type: "extending", op, ttlMs: ttlMs ?? usualMs ?? 0 });
    try {
      await held.extend(ttlMs);
      record.looked(op, held);
    } catch (error) {
      outcomeOf(error);
    }
    await sleep(random.magnitude(0.2, 2) * holdMs);
    record.looked(op, held);
  }

  /** Readers become the writer and writers become readers, some of them repeatedly. */
  async function change(held: Held, op: string, { weight, capacity, convert }: Choice): Promise<void> {
    let now = weight;
    for (let times = random.pick([0, 0, 0, 0, 1, 2, 3]); times > 0 && !held.signal.aborted; times--) {
      const wanted = now === capacity ? 1 : capacity;
      record.note({ type: "converting", op, weight: wanted });
      try {
        await convert?.(held, wanted);
        record.converted(op, held);
        now = wanted;
      } catch (error) {
        if (OTHERS.test((error as Error).message)) record.note({ type: "refused", op });
        else outcomeOf(error);
        // A holder that asked for less relies on no more, whatever the result.
        now = Math.min(now, wanted);
      }
      await sleep(random.magnitude(0.1, 1) * habits.holdMs);
      record.looked(op, held);
    }
  }

  async function letGo(held: Held, op: string): Promise<void> {
    record.note({ type: "releasing", op });
    const again = random.chance(0.1) ? held.release().catch(() => {}) : undefined;
    try {
      record.note({ type: "released", op, outcome: await held.release() });
    } catch (error) {
      outcomeOf(error);
      record.note({ type: "released", op, outcome: "unknown" });
    }
    await again;
  }

  function drawOptions(): AcquireOptions {
    const { ttlMs } = habits;
    return {
      ttlMs: Math.ceil(random.between(0.5, 1.5) * ttlMs),
      waitMs: random.pick([0, 300, 3000, 10_000, 60_000, Number.POSITIVE_INFINITY]),
      renew: random.pick([false, false, true, { maxHoldMs: 6 * ttlMs }] as const),
      ...(random.chance(0.08) && { signal: abortLater(random.magnitude(1, 3000)) }),
      ...(random.chance(0.1) && { fair: false }),
      ...(random.chance(0.05) && { maxWaiters: random.whole(1, 3) }),
      ...(habits.sparing && random.chance(0.4) && { maxRequests: random.whole(2, 12) }),
      ...(random.chance(0.3) && { claimMs: random.pick([100, 500, LONGEST_CLAIM_MS]) }),
      ...(random.chance(0.05) && { lockDelayMs: 200 }),
    };
  }

  function abortLater(ms: number): AbortSignal {
    const controller = new AbortController();
    client.clock.setTimeout(() => controller.abort(new Error(GIVEN_UP)), ms);
    return controller.signal;
  }
}

const LONGEST_CLAIM_MS = 5000;
/** The SDK's defaults. */
const DEFAULT_CLAIM_MS = 2000;
const GIVEN_UP = "given up";
/** The error for a reader that cannot become the writer because of other readers. */
const OTHERS = /other readers/;

const DAY_MS = 86_400_000;

/** How long the lease lasts without faults. */
function lasts({ ttlMs, renew }: AcquireOptions): number | undefined {
  if (typeof renew === "object") return renew.maxHoldMs;
  return renew ? DAY_MS : ttlMs;
}

/** Throws the errors that no fault explains. */
function outcomeOf(error: unknown): "failed" | "unknown" {
  const { code, message } = error as { code?: string; message?: string };
  if (code === "timeout") return "failed";
  // The server temporarily rejects writes.
  if (code === "unavailable" || code === "lost" || code === "refused" || message === GIVEN_UP)
    return "unknown";
  throw error;
}
