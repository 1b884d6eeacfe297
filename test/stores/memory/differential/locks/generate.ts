import type { Random } from "../../../../../packages/dev/testing/random.ts";
import { latchChannel } from "../../../../../packages/sdk/core/commands/channels.ts";
import type { LockKind } from "../../../../../packages/sdk/core/commands/target.ts";
import { drawJump, drawWeighted, type Subject } from "../compare.ts";
import { passTime, withPause } from "./advance-time.ts";
import { Callers, CHANNELS } from "./callers.ts";
import type { Attempt, LockMove } from "./operations.ts";
import * as moves from "./operations.ts";
import { LockTrial, NAMES, type RareState } from "./sequence-state.ts";
import { acquireAndRead, writeAndRelease } from "./update.ts";

type Kind = LockKind | "latch";

const KINDS: readonly Kind[] = ["mutex", "readwrite", "semaphore", "latch"];

const RARE_STATES: Readonly<Record<Kind, readonly RareState[]>> = {
  mutex: ["a skipped waiter"],
  readwrite: ["more than 8 holders", "a batch"],
  semaphore: ["more than 8 holders", "a batch"],
  latch: [],
};

/** Generates sequences that use one kind of lock, with occasional mismatches. */
export function locks(kind: Kind): Subject<LockTrial> {
  const unreached = new Set(RARE_STATES[kind]);
  return {
    unreached,
    async begin(sides) {
      const trial = new LockTrial(sides, (state) => unreached.delete(state));
      // The first client's waiters appear dead until its stream opens.
      for (const channel of [...CHANNELS.slice(1), ...NAMES.map(latchChannel)])
        await moves.stream(channel, true).play(trial);
      return trial;
    },
    drawer: (random) => new Drawer(random, kind),
  };
}

/** An attempt that has already started, and its `acquire` move. */
interface Arrived extends Attempt {
  readonly acquire: LockMove;
}

class Drawer {
  readonly #random: Random;
  readonly #kind: Kind;
  readonly #callers: Callers;
  readonly #arrivalWeight: number;
  readonly #confirmWeight: number;
  readonly #arrived = new Map<string, Arrived>();
  readonly #played: LockMove[] = [];

  constructor(random: Random, kind: Kind) {
    this.#random = random;
    this.#kind = kind;
    this.#callers = new Callers(random);
    this.#arrivalWeight = random.pick([8, 15, 40]);
    this.#confirmWeight = random.pick([1, 12]);
  }

  next(trial: LockTrial): LockMove {
    for (;;) {
      const move = this.#draw(trial, this.#random.chance(0.8) ? "a" : "b");
      if (!move) continue;
      this.#played.push(move);
      return move;
    }
  }

  /** Returns `undefined` if no caller can make the chosen move. */
  #draw(trial: LockTrial, name: string): LockMove | undefined {
    const random = this.#random;
    const { now } = trial.sides;
    const { holders = [], waiters = [], closedUntil = 0, keptUntil = 0 } = trial.lock(name) ?? {};
    const holder = this.#pick(holders.map(({ attempt }) => attempt));
    const reserved = this.#pick(holders.filter(({ isReserved }) => isReserved).map(({ attempt }) => attempt));
    const waiter = this.#pick(waiters.map(({ claim }) => claim.attempt));
    const recent = this.#pick([...this.#arrived.keys()].slice(-10));
    const actor = this.#mostlyAsOwner(random.pick([holder, holder, holder, recent]));
    const leaver = random.pick([waiter, waiter, holder, recent]);
    const deadlines = [closedUntil, keptUntil, ...holders.map(({ expiresAt }) => expiresAt)];
    const only = (kind: Kind, weight: number) => (kind === this.#kind ? weight : 0);

    const reservedUntil = holders.find(({ isReserved }) => isReserved)?.expiresAt ?? 0;

    return drawWeighted<() => LockMove | undefined>(random, [
      [this.#arrivalWeight, () => this.#arrive(name)],
      [this.#confirmWeight, () => reserved?.acquire],
      [5, () => waiter?.acquire],
      [1, () => holder && moves.acquire(asStranger(holder), "try", 0)],
      [12, () => actor && moves.release(actor)],
      [4, () => actor && moves.extend(actor, this.#callers.ttlMs())],
      [3, () => leaver && moves.cancel(leaver)],
      [only("mutex", 1), () => actor && moves.extend(actor, 10, now * 1000 + random.whole(-5, 500))],
      [only("mutex", 8), () => actor && writeAndRelease(actor, this.#callers.write(this.#newId("value")))],
      [only("readwrite", 4), () => actor && this.#convert(actor)],
      [only("semaphore", 1), () => withPause(moves.resize(this.#callers.resized(name), this.#newId("call")))],
      [1, () => this.#forceRelease(name, actor)],
      [3, () => moves.inspect(random.pick([[name], NAMES]), random.pick([1, 100, 100]))],
      [2, () => moves.stream(random.pick(CHANNELS), random.chance(0.6))],
      [6, () => this.#played.at(-random.whole(1, 12))],
      [4, () => (reservedUntil > now ? passTime(reservedUntil - now) : undefined)],
      [14, () => passTime(drawJump(random, now, deadlines))],
    ])();
  }

  #arrive(name: string): LockMove {
    const random = this.#random;
    const id = this.#newId("attempt");
    const kind = random.chance(0.98) ? this.#kind : random.pick(KINDS);
    if (kind === "latch") return moves.latch(name, this.#callers.latchAsk(id));
    const attempt = this.#callers.attempt(id, name, kind);
    const updates = kind === "mutex" && attempt.names.length === 1 && random.chance(0.3);
    const acquire = (updates ? acquireAndRead : moves.acquire)(
      attempt,
      this.#callers.mode(),
      random.chance(0.1) ? random.whole(1, 4) : 0,
    );
    this.#arrived.set(id, { ...attempt, acquire });
    return acquire;
  }

  #convert(attempt: Attempt): LockMove | undefined {
    if (attempt.target.kind !== "readwrite") return undefined;
    return moves.convert(attempt, this.#random.pick(["shared", "exclusive"]));
  }

  #forceRelease(name: string, victim: Attempt | undefined): LockMove {
    const call = this.#newId("call");
    if (!victim || this.#random.chance(0.4)) return moves.forceRelease(name, call);
    return moves.forceRelease(name, call, {
      attempt: victim.claim.attempt,
      by: this.#random.pick(["hash", "token"]),
    });
  }

  #mostlyAsOwner(attempt: Attempt | undefined): Attempt | undefined {
    return attempt && this.#random.chance(0.05) ? asStranger(attempt) : attempt;
  }

  #pick(ids: readonly string[]): Arrived | undefined {
    return ids.length > 0 ? this.#arrived.get(this.#random.pick(ids)) : undefined;
  }

  #newId(what: string): string {
    return `${what}-${String(this.#played.length).padStart(4, "0")}`;
  }
}

/** Simulates another process that knows the attempt ID but not the owner token. */
function asStranger(attempt: Attempt): Attempt {
  return { ...attempt, claim: { ...attempt.claim, owner: "a-stranger" } };
}
