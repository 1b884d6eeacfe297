import type { Random } from "../../../../../packages/dev/testing/seeded-random.ts";
import type { LockKind } from "../../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { latchChannel } from "../../../../../packages/sdk/core/commands/notification-channels.ts";
import { type CommandSuite, pickClockAdvance, pickWeighted } from "../compare-stores.ts";
import { advanceTime, withPause } from "./advance-time.ts";
import { LOCK_NAMES, LockSequenceState, type RareState } from "./operation-sequence-state.ts";
import type { Attempt, LockOperation } from "./operations.ts";
import * as moves from "./operations.ts";
import { CHANNELS, RequestGenerator } from "./request-generator.ts";
import { acquireAndRead, writeAndRelease } from "./update-operations.ts";

type Kind = LockKind | "latch";

const KINDS: readonly Kind[] = ["mutex", "readwrite", "semaphore", "latch"];

const RARE_STATES: Readonly<Record<Kind, readonly RareState[]>> = {
  mutex: ["a skipped waiter"],
  readwrite: ["more than 8 holders", "a batch"],
  semaphore: ["more than 8 holders", "a batch"],
  latch: [],
};

/** Generates sequences that use one kind of lock, with occasional mismatches. */
export function lockSuite(kind: Kind): CommandSuite<LockSequenceState> {
  const unreached = new Set(RARE_STATES[kind]);
  return {
    unreached,
    async begin(pair) {
      const state = new LockSequenceState(pair, (rareState) => unreached.delete(rareState));
      // The first client's waiters appear dead until its stream opens.
      for (const channel of [...CHANNELS.slice(1), ...LOCK_NAMES.map(latchChannel)])
        await moves.setStreamOpen(channel, true).run(state);
      return state;
    },
    createGenerator: (random) => new OperationGenerator(random, kind),
  };
}

/** An attempt that has already started, and its `acquire` move. */
interface StartedAttempt extends Attempt {
  readonly acquire: LockOperation;
}

class OperationGenerator {
  readonly #random: Random;
  readonly #kind: Kind;
  readonly #requests: RequestGenerator;
  readonly #arrivalWeight: number;
  readonly #confirmWeight: number;
  readonly #startedAttempts = new Map<string, StartedAttempt>();
  readonly #history: LockOperation[] = [];

  constructor(random: Random, kind: Kind) {
    this.#random = random;
    this.#kind = kind;
    this.#requests = new RequestGenerator(random);
    this.#arrivalWeight = random.pick([8, 15, 40]);
    this.#confirmWeight = random.pick([1, 12]);
  }

  next(state: LockSequenceState): LockOperation {
    for (;;) {
      const operation = this.#generate(state, this.#random.chance(0.8) ? "a" : "b");
      if (!operation) continue;
      this.#history.push(operation);
      return operation;
    }
  }

  /** Returns a holder's token, or the one just below it. */
  #pickFence(holders: readonly { readonly fence: number }[]): number | undefined {
    return holders.length > 0 ? this.#random.pick(holders).fence - this.#random.whole(0, 1) : undefined;
  }

  /** Returns `undefined` if no caller can make the chosen move. */
  #generate(state: LockSequenceState, name: string): LockOperation | undefined {
    const random = this.#random;
    const { now } = state.sides;
    const { holders = [], waiters = [], closedUntil = 0, keptUntil = 0 } = state.lock(name) ?? {};
    const holder = this.#pickAttempt(holders.map(({ attempt }) => attempt));
    const reserved = this.#pickAttempt(
      holders.filter(({ isReserved }) => isReserved).map(({ attempt }) => attempt),
    );
    const waiter = this.#pickAttempt(waiters.map(({ claim }) => claim.attempt));
    const recent = this.#pickAttempt([...this.#startedAttempts.keys()].slice(-10));
    const actor = this.#maybeWithWrongOwner(random.pick([holder, holder, holder, recent]));
    const attemptToCancel = random.pick([waiter, waiter, holder, recent]);
    const deadlines = [closedUntil, keptUntil, ...holders.map(({ expiresAt }) => expiresAt)];
    const weightFor = (kind: Kind, weight: number) => (kind === this.#kind ? weight : 0);

    const reservedUntil = holders.find(({ isReserved }) => isReserved)?.expiresAt ?? 0;

    return pickWeighted<() => LockOperation | undefined>(random, [
      [this.#arrivalWeight, () => this.#startAttempt(name)],
      [this.#confirmWeight, () => reserved?.acquire],
      [5, () => waiter?.acquire],
      [1, () => holder && moves.acquire(withWrongOwner(holder), "try", 0)],
      [12, () => actor && moves.release(actor)],
      [4, () => actor && moves.extend(actor, this.#requests.ttlMs())],
      [1, () => actor && moves.extend(actor, this.#requests.ttlMs(), undefined, this.#pickFence(holders))],
      [2, () => actor && moves.extend(actor, 10, undefined, undefined, this.#pickFence(holders))],
      [3, () => attemptToCancel && moves.cancel(attemptToCancel)],
      [weightFor("mutex", 1), () => actor && moves.extend(actor, 10, now * 1000 + random.whole(-5, 500))],
      [
        weightFor("mutex", 8),
        () => actor && writeAndRelease(actor, this.#requests.write(this.#newId("value"))),
      ],
      [weightFor("readwrite", 4), () => actor && this.#convert(actor)],
      [
        weightFor("semaphore", 1),
        () => withPause(moves.resize(this.#requests.resizeTarget(name), this.#newId("call"))),
      ],
      [1, () => this.#forceRelease(name, actor)],
      [3, () => moves.inspect(random.pick([[name], LOCK_NAMES]), random.pick([1, 100, 100]))],
      [2, () => moves.setStreamOpen(random.pick(CHANNELS), random.chance(0.6))],
      [6, () => this.#history.at(-random.whole(1, 12))],
      [4, () => (reservedUntil > now ? advanceTime(reservedUntil - now) : undefined)],
      [14, () => advanceTime(pickClockAdvance(random, now, deadlines))],
    ])();
  }

  #startAttempt(name: string): LockOperation {
    const random = this.#random;
    const id = this.#newId("attempt");
    const kind = random.chance(0.98) ? this.#kind : random.pick(KINDS);
    if (kind === "latch") return moves.latch(name, this.#requests.latchRequest(id));
    const attempt = this.#requests.attempt(id, name, kind);
    const isUpdate = kind === "mutex" && attempt.names.length === 1 && random.chance(0.3);
    const acquire = (isUpdate ? acquireAndRead : moves.acquire)(
      attempt,
      this.#requests.mode(),
      random.chance(0.1) ? random.whole(1, 4) : 0,
    );
    this.#startedAttempts.set(id, { ...attempt, acquire });
    return acquire;
  }

  #convert(attempt: Attempt): LockOperation | undefined {
    if (attempt.target.kind !== "readwrite") return undefined;
    return moves.convert(attempt, this.#random.pick(["shared", "exclusive"]));
  }

  #forceRelease(name: string, target: Attempt | undefined): LockOperation {
    const callId = this.#newId("call");
    if (!target || this.#random.chance(0.4)) return moves.forceRelease(name, callId);
    return moves.forceRelease(name, callId, {
      attempt: target.claim.attempt,
      by: this.#random.pick(["hash", "token", "limit"]),
    });
  }

  #maybeWithWrongOwner(attempt: Attempt | undefined): Attempt | undefined {
    return attempt && this.#random.chance(0.05) ? withWrongOwner(attempt) : attempt;
  }

  #pickAttempt(ids: readonly string[]): StartedAttempt | undefined {
    return ids.length > 0 ? this.#startedAttempts.get(this.#random.pick(ids)) : undefined;
  }

  #newId(prefix: string): string {
    return `${prefix}-${String(this.#history.length).padStart(4, "0")}`;
  }
}

/** Simulates another process that knows the attempt ID but not the owner token. */
function withWrongOwner(attempt: Attempt): Attempt {
  return { ...attempt, claim: { ...attempt.claim, owner: "a-stranger" } };
}
