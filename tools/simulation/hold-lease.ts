import type { Operation } from "../../packages/dev/testing/history/index.ts";
import { classifyError, ignoreFaultErrors } from "./classify-error.ts";
import type { HeldLease, LockRequest } from "./requests-by-lock-kind.ts";
import { type Caller, sleep } from "./simulated-caller.ts";

export interface HoldContext {
  readonly op: Operation;
  readonly held: HeldLease;
  readonly lockRequest: LockRequest;
  readonly ttlMs: number;
  /** Approximate duration of the caller's work. */
  readonly holdMs: number;
}

/** Matches the error for an upgrade that's blocked by other readers. */
const OTHER_READERS_ERROR = /other readers/;

/** Simulates work under a lease, sometimes converting or extending it. */
export async function holdLease(caller: Caller, holding: HoldContext): Promise<void> {
  const { client, behavior, library, random, record } = caller;
  const { op, held, holdMs } = holding;
  if (behavior.writeSizeBytes && library.write)
    await ignoreFaultErrors(library.write(held, "x".repeat(behavior.writeSizeBytes)));
  await sleep(caller, random.magnitude(0.2, 5) * holdMs);
  record.checkedRemaining(op, held);
  await convert(caller, holding);
  if (held.extend && random.chance(0.02)) await checkNamespaceIsolation(caller, holding);
  if (!held.extend) return;
  // After CPU-bound work, a Worker must ask the server whether it still holds the lease.
  const hasComputed = client.platform === "worker" && (await client.pause());
  if (!hasComputed && (!random.chance(0.2) || held.signal.aborted)) return;

  const ttlMs = random.chance(0.5) ? undefined : Math.ceil(random.magnitude(10, 3 * behavior.ttlMs));
  record.note({ type: "extending", op, ttlMs: ttlMs ?? holding.ttlMs });
  await ignoreFaultErrors(held.extend(ttlMs));
  record.checkedRemaining(op, held);
  await sleep(caller, random.magnitude(0.2, 2) * holdMs);
  record.checkedRemaining(op, held);
}

/** Checks that a lease doesn't grant the same lock name in another namespace. */
async function checkNamespaceIsolation(
  { library, record }: Caller,
  { op, held }: HoldContext,
): Promise<void> {
  const nested = await library.nestInOtherNamespace?.(held).catch(() => undefined);
  if (nested) record.report("views", `op ${op} got a lease in another namespace within its own`, [op]);
}

/**
 * Upgrades and downgrades a lease, sometimes repeatedly or without awaiting the call. After each response, the lease
 * and its nested lease must not claim more than the server granted.
 *
 * @returns whether every conversion succeeded.
 */
export async function convert(
  caller: Caller,
  { op, held, lockRequest, holdMs }: HoldContext,
): Promise<boolean> {
  const { random, record } = caller;
  const { capacity, convert: convertTo, nest } = lockRequest;
  const conversionCount = convertTo ? random.pick([0, 0, 0, 0, 1, 2, 3]) : 0;
  if (!convertTo || conversionCount === 0) return true;
  const nested = nest && random.chance(0.3) ? await ignoreFaultErrors(nest(held)) : undefined;
  const observe = () => {
    for (const view of nested ? [held, nested] : [held])
      record.observed(op, view, weightOf(view, lockRequest));
  };
  let requestCount = 0;
  let successCount = 0;

  async function requestConversion(weight: number): Promise<void> {
    const requestNumber = ++requestCount;
    record.note({ type: "converting", op, weight });
    try {
      await convertTo?.(held, weight);
      successCount++;
      // Only the latest call's result matters to the caller.
      if (requestNumber === requestCount) record.converted(op, held);
    } catch (error) {
      if (!OTHER_READERS_ERROR.test((error as Error).message)) classifyError(error);
      else if (requestNumber === requestCount) record.note({ type: "refused", op });
    }
    observe();
  }

  let weight = lockRequest.weight;
  while (requestCount < conversionCount && !held.signal.aborted) {
    weight = weight === capacity ? 1 : capacity;
    const conversion = requestConversion(weight);
    if (random.chance(0.3)) caller.spawn(caller, () => conversion);
    else await conversion;
    await sleep(caller, random.magnitude(0.01, 1) * holdMs);
    record.checkedRemaining(op, held);
    observe();
  }
  return successCount === requestCount;
}

/** The weight that a lease object claims to hold. */
export function weightOf({ mode }: HeldLease, { weight, capacity, convert }: LockRequest): number {
  if (!convert) return weight;
  return mode === "exclusive" ? capacity : 1;
}

/** Releases a lease, sometimes twice. */
export async function release(
  { random, record }: Pick<Caller, "random" | "record">,
  { op, held }: Pick<HoldContext, "op" | "held">,
): Promise<void> {
  record.releasing(op);
  const secondRelease = random.chance(0.1) ? held.release().catch(() => {}) : undefined;
  record.note({ type: "released", op, outcome: (await ignoreFaultErrors(held.release())) ?? "unknown" });
  await secondRelease;
}
