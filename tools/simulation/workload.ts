import type { Invoked, Operation } from "../../packages/dev/testing/history/index.ts";
import type { AcquireOptions, HoldfastError } from "../../packages/sdk/core/index.ts";
import { handOver, restart } from "./adopt.ts";
import { type Caller, sleep } from "./caller.ts";
import { type Holding, hold, release } from "./hold-lease.ts";
import { GIVEN_UP, outcomeOf } from "./outcomes.ts";
import type { Choice, Held, Verb } from "./primitives.ts";
import { drawOptions } from "./scenarios.ts";

type Options = AcquireOptions & { readonly ttlMs: number };

const USUAL_VERBS: readonly Verb[] = ["acquire", "acquire", "acquire", "request", "tryAcquire"];
/** The SDK's default. */
const DEFAULT_CLAIM_MS = 2000;
const DAY_MS = 86_400_000;

/** Runs one caller, which acquires, holds, and ends leases the way real apps do. */
export async function work(caller: Caller): Promise<void> {
  const { client, habits, library, random, done } = caller;
  while (!done()) {
    // After CPU-bound work or a freeze, start the next call immediately.
    if (!(await client.pause())) await sleep(caller, random.between(0, 2 * habits.pauseMs));
    await sleepUntilShift(caller);
    const choice = library.choose(habits, random);
    const verb = random.pick(choice.verbs ?? USUAL_VERBS);
    if (habits.hasty && random.chance(0.3)) await inHaste(caller, choice);
    else {
      const options = { ...drawOptions(habits, random), ...(random.chance(0.08) && abortLater(caller)) };
      await operation(caller, choice, choice[verb] ? verb : "acquire", options, habits.holdMs);
    }
    if (random.chance(habits.handsOver / 12)) await restart(caller);
  }
}

async function sleepUntilShift(caller: Caller): Promise<void> {
  const { habits, time, client, done } = caller;
  if (!habits.shifts || done()) return;
  const { forMs, everyMs } = habits.shifts;
  const intoMs = time.nowMs % everyMs;
  if (intoMs > forMs) await sleep(caller, (everyMs - intoMs) * client.machine.rate);
}

function abortLater({ client, random }: Caller): { signal: AbortSignal } {
  const controller = new AbortController();
  client.clock.setTimeout(() => controller.abort(new Error(GIVEN_UP)), random.magnitude(1, 3000));
  return { signal: controller.signal };
}

async function inHaste(caller: Caller, choice: Choice): Promise<void> {
  const options = { ttlMs: caller.habits.ttlMs, waitMs: Number.POSITIVE_INFINITY, fair: false };
  for (let times = caller.random.whole(5, 20); times > 0 && !caller.done(); times--)
    await operation(caller, choice, "acquire", options, 1);
}

async function operation(
  caller: Caller,
  choice: Choice,
  verb: Verb,
  given: Options,
  holdMs: number,
): Promise<void> {
  const { record } = caller;
  const asked = describeCall(choice, verb, given);
  const op = record.invoked(asked);
  const options = { ...given, metadata: op };
  const begin = (held: Held): Holding => {
    record.granted(op, held);
    return { op, held, choice, ttlMs: options.ttlMs, holdMs };
  };
  try {
    if (verb === "request") {
      const release = caller.random.pick(["await", "background"] as const);
      await choice.request?.({ ...options, release }, async (held) => {
        await hold(caller, begin(held));
        record.releasing(op);
      });
      return record.note({ type: "released", op, outcome: "unknown" });
    }
    const held = verb === "acquire" ? await choice.acquire(options) : await tryAcquire(choice, options);
    if (held) await use(caller, begin(held), choice.patient ? true : options.renew);
    else record.note({ type: "failed", op, turnedAway: true });
  } catch (error) {
    record.note(describeFailure(op, asked, error));
    const { code, reason, lock = "" } = error as HoldfastError;
    if (code !== undefined && code !== "invalid-argument" && !asked.names.includes(lock))
      record.report("errors", `the error of op ${op} does not name its lock: ${error}`, [op]);
    // All requests here are valid, so a `refused` error must come from a database limit.
    if (code === "refused" && reason === undefined)
      record.report("errors", `the refusal of op ${op} has no reason: ${error}`, [op]);
  }
}

async function tryAcquire(choice: Choice, options: AcquireOptions): Promise<Held | null> {
  const { waitMs: _, maxWaiters: __, maxRequests: ___, ...rest } = options;
  return (await choice.tryAcquire?.(rest)) ?? null;
}

/** Holds a lease, then releases it, hands it over, or abandons it. */
async function use(caller: Caller, holding: Holding, renew: AcquireOptions["renew"]): Promise<void> {
  const { habits, library, random } = caller;
  if (library.adopt && holding.held.toJSON && random.chance(habits.handsOver))
    return handOver(caller, holding, Boolean(renew));
  await hold(caller, holding);
  // Apps crash, return early, or forget to release. Never abandon a `renew: true` lease, which would last a day.
  const forgets = renew !== true && random.chance(renew ? Math.max(habits.forgets, 0.15) : habits.forgets);
  if (!forgets) await release(caller, holding);
}

type Asked = Omit<Invoked, "type" | "at" | "op" | "client">;

function describeCall({ names, capacity, weight, patient }: Choice, verb: Verb, options: Options): Asked {
  const { ttlMs, claimMs = DEFAULT_CLAIM_MS, fair = true, lockDelayMs, maxWaiters, renew } = options;
  const target = { names, capacity, weight, ttlMs };
  if (patient) return { ...target, fair: true, waits: true, claimMs: DEFAULT_CLAIM_MS, lastsMs: DAY_MS };
  const { waitMs = Number.POSITIVE_INFINITY } = options;
  const waits = verb !== "tryAcquire" && waitMs !== 0;
  const renewedMs = typeof renew === "object" ? renew.maxHoldMs : undefined;
  return {
    ...target,
    fair,
    waits,
    claimMs,
    lastsMs: renewedMs ?? (renew ? DAY_MS : ttlMs),
    ...(lockDelayMs !== undefined && { lockDelayMs }),
    ...(waits && maxWaiters !== undefined && { maxWaiters }),
    ...(waits && Number.isFinite(waitMs) && { waitMs }),
  };
}

function describeFailure(op: Operation, asked: Asked, error: unknown) {
  const { waits, maxWaiters, waitMs = Number.POSITIVE_INFINITY } = asked;
  const { code, waitedMs = waitMs } = error as { code?: string; waitedMs?: number };
  const isQueueFull = maxWaiters !== undefined && waitedMs < waitMs;
  const turnedAway = code === "refused" || (code === "timeout" && (!waits || isQueueFull));
  return {
    type: outcomeOf(error),
    op,
    ...(turnedAway && { turnedAway }),
    ...(code === "unavailable" && { unavailable: true }),
  };
}
