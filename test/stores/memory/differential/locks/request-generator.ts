import type { Random } from "../../../../../packages/dev/testing/seeded-random.ts";
import { DAY_MS, READ_WRITE_CAPACITY } from "../../../../../packages/sdk/core/argument-limits.ts";
import {
  type AttemptTerms,
  type LockKind,
  mutex,
  type Target,
} from "../../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import type { AcquireMode } from "../../../../../packages/sdk/core/commands/lease-commands.ts";
import type { LatchAsk } from "../../../../../packages/sdk/core/commands/lock-commands.ts";
import { pickWeighted } from "../compare-stores.ts";
import { LOCK_NAMES } from "./operation-sequence-state.ts";
import type { Attempt } from "./operations.ts";
import type { GeneratedWrite } from "./update-operations.ts";

export const CHANNELS = ["wake:1", "wake:2", "wake:3", "wake:4"];

const TTLS = [
  [10, 300, 2000, 30_000],
  [30_000, 600_000],
  [300, 30_000, 3_600_000, DAY_MS],
];

/**
 * Generates random lock requests. Settings vary per sequence because many callers with long leases reach different
 * states than a few callers do.
 */
export class RequestGenerator {
  readonly #random: Random;
  readonly #ttls: readonly number[];
  readonly #permits: number;

  constructor(random: Random) {
    this.#random = random;
    this.#ttls = random.pick(TTLS);
    this.#permits = random.pick([1, 3, 12, 20]);
  }

  attempt(id: string, name: string, kind: LockKind): Attempt {
    const names = kind === "mutex" && this.#random.chance(0.15) ? LOCK_NAMES : [name];
    const claim = { attempt: id, owner: `owner-of-${id}` };
    return { names, target: this.#target(name, kind), claim, terms: this.#terms(id) };
  }

  mode(): AcquireMode {
    return pickWeighted<AcquireMode>(this.#random, [
      [30, "wait"],
      [4, "try"],
      [4, "barge"],
      [2, "barge-try"],
      [1, "barge-steal"],
    ]);
  }

  ttlMs(): number {
    return this.#random.pick(this.#ttls);
  }

  resizeTarget(name: string): Target {
    return { ...this.#target(name, "semaphore"), capacity: this.#random.whole(1, this.#permits + 2) };
  }

  write(value: string): GeneratedWrite {
    const change = this.#random.pick<GeneratedWrite["change"]>([
      { type: "set", value, ttlMs: undefined },
      { type: "set", value, ttlMs: this.ttlMs() },
      { type: "delete" },
    ]);
    return { change, isStale: this.#random.chance(0.25) };
  }

  latchRequest(id: string): LatchAsk {
    const random = this.#random;
    const count = random.chance(0.95) ? this.#permits : 7;
    const keepMs = random.pick([1000, 5000, 3_600_000]);
    if (random.chance(0.4)) return { count, keepMs: random.pick([0, keepMs]), attempt: "", n: 0 };
    return { count, keepMs, attempt: id, n: random.whole(1, 3) };
  }

  #target(name: string, kind: LockKind): Target {
    const random = this.#random;
    if (kind === "mutex") return mutex(name);
    if (kind === "readwrite") {
      const capacity = READ_WRITE_CAPACITY;
      const isWriter = random.chance(1 / (this.#permits + 1));
      return {
        name,
        kind,
        capacity,
        weight: isWriter ? capacity : 1,
        mode: isWriter ? "exclusive" : "shared",
      };
    }
    // During a deployment, callers can disagree on the capacity.
    const capacity = this.#permits + (random.chance(0.1) ? 2 : 0);
    const weight = random.chance(0.85) ? 1 : random.whole(1, capacity);
    return { name, kind, capacity, weight, mode: "shared" };
  }

  #terms(id: string): AttemptTerms {
    const random = this.#random;
    return {
      ttlMs: this.ttlMs(),
      metadata: random.chance(0.8) ? "" : JSON.stringify({ id, text: "a, b\tc" }),
      lockDelayMs: random.chance(0.9) ? 0 : random.pick([50, 5000, 600_000]),
      claimMs: random.pick([2000, 2000, 2000, 100, 60_000]),
      placeMs: random.pick([0, 0, 1000, 10_000, 600_000]),
      channel: random.chance(0.9) ? random.pick(CHANNELS) : undefined,
      nonce: `nonce-of-${id}`,
    };
  }
}
