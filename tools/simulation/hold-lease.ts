import type { Operation } from "../../packages/dev/testing/history/index.ts";
import { type Caller, sleep } from "./caller.ts";
import { outcomeOf, unlessFaulty } from "./outcomes.ts";
import type { Choice, Held } from "./primitives.ts";

export interface Holding {
  readonly op: Operation;
  readonly held: Held;
  readonly choice: Choice;
  readonly ttlMs: number;
  /** Approximate duration of the caller's work. */
  readonly holdMs: number;
}

/** Matches the error for an upgrade that's blocked by other readers. */
const OTHERS = /other readers/;

/** Simulates work under a lease, sometimes converting or extending it. */
export async function hold(caller: Caller, holding: Holding): Promise<void> {
  const { client, habits, library, random, record } = caller;
  const { op, held, holdMs } = holding;
  if (habits.writesBytes && library.write)
    await unlessFaulty(library.write(held, "x".repeat(habits.writesBytes)));
  await sleep(caller, random.magnitude(0.2, 5) * holdMs);
  record.looked(op, held);
  await convert(caller, holding);
  if (held.extend && random.chance(0.02)) await nestElsewhere(caller, holding);
  if (!held.extend) return;
  // After CPU-bound work, a Worker must ask the server whether it still holds the lease.
  const hasComputed = client.platform === "worker" && (await client.pause());
  if (!hasComputed && (!random.chance(0.2) || held.signal.aborted)) return;

  const ttlMs = random.chance(0.5) ? undefined : Math.ceil(random.magnitude(10, 3 * habits.ttlMs));
  record.note({ type: "extending", op, ttlMs: ttlMs ?? holding.ttlMs });
  await unlessFaulty(held.extend(ttlMs));
  record.looked(op, held);
  await sleep(caller, random.magnitude(0.2, 2) * holdMs);
  record.looked(op, held);
}

/** Checks that a lease doesn't grant the same lock name in another namespace. */
async function nestElsewhere({ library, record }: Caller, { op, held }: Holding): Promise<void> {
  const nested = await library.nestElsewhere?.(held).catch(() => undefined);
  if (nested) record.report("views", `op ${op} got a lease in another namespace within its own`, [op]);
}

/**
 * Upgrades and downgrades a lease, sometimes repeatedly or without awaiting the call. After each response, the lease
 * and its nested lease must not claim more than the server granted.
 *
 * @returns whether every conversion succeeded.
 */
export async function convert(caller: Caller, { op, held, choice, holdMs }: Holding): Promise<boolean> {
  const { random, record } = caller;
  const { capacity, convert: convertTo, nest } = choice;
  const times = convertTo ? random.pick([0, 0, 0, 0, 1, 2, 3]) : 0;
  if (!convertTo || times === 0) return true;
  const nested = nest && random.chance(0.3) ? await unlessFaulty(nest(held)) : undefined;
  const observe = () => {
    for (const view of nested ? [held, nested] : [held]) record.observed(op, view, weightOf(view, choice));
  };
  let asked = 0;
  let answered = 0;

  async function ask(weight: number): Promise<void> {
    const number = ++asked;
    record.note({ type: "converting", op, weight });
    try {
      await convertTo?.(held, weight);
      answered++;
      // Only the latest call's result matters to the caller.
      if (number === asked) record.converted(op, held);
    } catch (error) {
      if (!OTHERS.test((error as Error).message)) outcomeOf(error);
      else if (number === asked) record.note({ type: "refused", op });
    }
    observe();
  }

  let weight = choice.weight;
  while (asked < times && !held.signal.aborted) {
    weight = weight === capacity ? 1 : capacity;
    const answer = ask(weight);
    if (random.chance(0.3)) caller.spawn(caller, () => answer);
    else await answer;
    await sleep(caller, random.magnitude(0.01, 1) * holdMs);
    record.looked(op, held);
    observe();
  }
  return answered === asked;
}

/** The weight that a lease object claims to hold. */
export function weightOf({ mode }: Held, { weight, capacity, convert }: Choice): number {
  if (!convert) return weight;
  return mode === "exclusive" ? capacity : 1;
}

/** Releases a lease, sometimes twice. */
export async function release(
  { random, record }: Pick<Caller, "random" | "record">,
  { op, held }: Pick<Holding, "op" | "held">,
): Promise<void> {
  record.releasing(op);
  const again = random.chance(0.1) ? held.release().catch(() => {}) : undefined;
  record.note({ type: "released", op, outcome: (await unlessFaulty(held.release())) ?? "unknown" });
  await again;
}
