import type { Invoked, Operation } from "../../packages/dev/testing/history/index.ts";
import type { AcquireOptions, HoldfastError } from "../../packages/sdk/core/index.ts";
import { ABORT_REASON, classifyError } from "./classify-error.ts";
import { type HoldContext, holdLease, release } from "./hold-lease.ts";
import { handOver, restartClient } from "./lease-handover.ts";
import type { AcquireMethod, HeldLease, LockRequest } from "./requests-by-lock-kind.ts";
import { generateOptions } from "./scenarios.ts";
import { type Caller, sleep } from "./simulated-caller.ts";

type Options = AcquireOptions & { readonly ttlMs: number };

const DEFAULT_METHODS: readonly AcquireMethod[] = ["acquire", "acquire", "acquire", "request", "tryAcquire"];
/** The SDK's default. */
const DEFAULT_CLAIM_MS = 2000;
const DAY_MS = 86_400_000;

/** Runs one caller, which acquires, holds, and ends leases the way real apps do. */
export async function runWorkload(caller: Caller): Promise<void> {
  const { client, behavior, library, random, done } = caller;
  while (!done()) {
    // After CPU-bound work or a freeze, start the next call immediately.
    if (!(await client.pause())) await sleep(caller, random.between(0, 2 * behavior.pauseMs));
    await sleepUntilActive(caller);
    const lockRequest = library.choose(behavior, random);
    const method = random.pick(lockRequest.methods ?? DEFAULT_METHODS);
    if (behavior.reacquiresRapidly && random.chance(0.3)) await reacquireInLoop(caller, lockRequest);
    else {
      const options = {
        ...generateOptions(behavior, random),
        ...(random.chance(0.08) && abortLater(caller)),
      };
      await runOperation(
        caller,
        lockRequest,
        lockRequest[method] ? method : "acquire",
        options,
        behavior.holdMs,
      );
    }
    if (random.chance(behavior.handoverChance / 12)) await restartClient(caller);
  }
}

async function sleepUntilActive(caller: Caller): Promise<void> {
  const { behavior, time, client, done } = caller;
  if (!behavior.activePeriods || done()) return;
  const { forMs, everyMs } = behavior.activePeriods;
  const offsetMs = time.nowMs % everyMs;
  if (offsetMs > forMs) await sleep(caller, (everyMs - offsetMs) * client.machine.rate);
}

function abortLater({ client, random }: Caller): { signal: AbortSignal } {
  const controller = new AbortController();
  client.clock.setTimeout(() => controller.abort(new Error(ABORT_REASON)), random.magnitude(1, 3000));
  return { signal: controller.signal };
}

async function reacquireInLoop(caller: Caller, lockRequest: LockRequest): Promise<void> {
  const options = { ttlMs: caller.behavior.ttlMs, waitMs: Number.POSITIVE_INFINITY, fair: false };
  for (let times = caller.random.whole(5, 20); times > 0 && !caller.done(); times--)
    await runOperation(caller, lockRequest, "acquire", options, 1);
}

async function runOperation(
  caller: Caller,
  lockRequest: LockRequest,
  method: AcquireMethod,
  callOptions: Options,
  holdMs: number,
): Promise<void> {
  const { record } = caller;
  const call = describeCall(lockRequest, method, callOptions);
  const op = record.invoked(call);
  const options = { ...callOptions, metadata: op };
  const onGranted = (held: HeldLease): HoldContext => {
    record.granted(op, held);
    return { op, held, lockRequest, ttlMs: options.ttlMs, holdMs };
  };
  try {
    if (method === "request") {
      const release = caller.random.pick(["await", "background"] as const);
      await lockRequest.request?.({ ...options, release }, async (held) => {
        await holdLease(caller, onGranted(held));
        record.releasing(op);
      });
      return record.note({ type: "released", op, outcome: "unknown" });
    }
    const held =
      method === "acquire" ? await lockRequest.acquire(options) : await tryAcquire(lockRequest, options);
    if (held) await useLease(caller, onGranted(held), lockRequest.waitsForever ? true : options.renew);
    else record.note({ type: "failed", op, turnedAway: true });
  } catch (error) {
    record.note(describeFailure(op, call, error));
    const { code, reason, lock = "" } = error as HoldfastError;
    if (code !== undefined && code !== "invalid-argument" && !call.names.includes(lock))
      record.report("errors", `the error of op ${op} does not name its lock: ${error}`, [op]);
    // All requests here are valid, so a `refused` error must come from a database limit.
    if (code === "refused" && reason === undefined)
      record.report("errors", `the refusal of op ${op} has no reason: ${error}`, [op]);
  }
}

async function tryAcquire(lockRequest: LockRequest, options: AcquireOptions): Promise<HeldLease | null> {
  const { waitMs: _, maxWaiters: __, maxRequests: ___, ...rest } = options;
  return (await lockRequest.tryAcquire?.(rest)) ?? null;
}

/** Holds a lease, then releases it, hands it over, or abandons it. */
async function useLease(caller: Caller, holding: HoldContext, renew: AcquireOptions["renew"]): Promise<void> {
  const { behavior, library, random } = caller;
  if (library.adopt && holding.held.handOver && random.chance(behavior.handoverChance))
    return handOver(caller, holding, Boolean(renew));
  await holdLease(caller, holding);
  // Apps crash, return early, or forget to release. Never abandon a `renew: true` lease, which would last a day.
  const abandons =
    renew !== true && random.chance(renew ? Math.max(behavior.abandonChance, 0.15) : behavior.abandonChance);
  if (!abandons) await release(caller, holding);
}

type CallDescription = Omit<Invoked, "type" | "at" | "op" | "client">;

function describeCall(
  { names, capacity, weight, waitsForever }: LockRequest,
  method: AcquireMethod,
  options: Options,
): CallDescription {
  const { ttlMs, claimMs = DEFAULT_CLAIM_MS, fair = true, lockDelayMs, maxWaiters, renew } = options;
  const target = { names, capacity, weight, ttlMs };
  if (waitsForever) return { ...target, fair: true, waits: true, claimMs: DEFAULT_CLAIM_MS, lastsMs: DAY_MS };
  const { waitMs = Number.POSITIVE_INFINITY } = options;
  const waits = method !== "tryAcquire" && waitMs !== 0;
  const maxRenewalMs = typeof renew === "object" ? renew.maxHoldMs : undefined;
  return {
    ...target,
    fair,
    waits,
    claimMs,
    lastsMs: maxRenewalMs ?? (renew ? DAY_MS : ttlMs),
    ...(lockDelayMs !== undefined && { lockDelayMs }),
    ...(waits && maxWaiters !== undefined && { maxWaiters }),
    ...(waits && Number.isFinite(waitMs) && { waitMs }),
  };
}

function describeFailure(op: Operation, call: CallDescription, error: unknown) {
  const { waits, maxWaiters, waitMs = Number.POSITIVE_INFINITY } = call;
  const { code, waitedMs = waitMs } = error as { code?: string; waitedMs?: number };
  const isQueueFull = maxWaiters !== undefined && waitedMs < waitMs;
  const turnedAway = code === "refused" || (code === "timeout" && (!waits || isQueueFull));
  return {
    type: classifyError(error),
    op,
    ...(turnedAway && { turnedAway }),
    ...(code === "unavailable" && { unavailable: true }),
  };
}
