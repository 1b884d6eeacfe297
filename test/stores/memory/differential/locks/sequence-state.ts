import { listNamedLocks } from "../../../../../packages/sdk/core/commands/list-locks.ts";
import type { StoreCommands } from "../../../../../packages/sdk/core/commands/lock-commands.ts";
import { lockCommands } from "../../../../../packages/sdk/core/commands/lock-scripts.ts";
import { hasSubscriber } from "../../../../../packages/sdk/stores/memory/database/database.ts";
import { names } from "../../../../../packages/sdk/stores/memory/database/names.ts";
import { findLock, type Lock, type Waiter } from "../../../../../packages/sdk/stores/memory/lock/lock.ts";
import { listQueue } from "../../../../../packages/sdk/stores/memory/lock/queue.ts";
import { agree, sendToBoth } from "../compare.ts";
import {
  BATCH,
  comparableReply,
  comparableSummary,
  finishBatches,
  forgetOnServer,
  isComparedMessage,
} from "../differences.ts";
import { NAMESPACE, type Side, type Sides } from "../store-pair.ts";

export const NAMES = ["a", "b"];

export type RareState = "a skipped waiter" | "a batch" | "more than 8 holders";

/** State for one sequence of moves on locks and latches. */
export class LockTrial {
  readonly sides: Sides;
  /** Each granted attempt's latest fencing token, keyed by "name attempt". */
  readonly fences = new Map<string, number>();
  /** Every "name attempt" the memory store has recorded since it last dropped that lock. */
  readonly outcomes = new Set<string>();
  readonly cancelled = new Set<string>();
  /** The poll time the server gave each waiter, keyed by nonce. */
  readonly #pollsAt = new Map<string, number>();
  readonly #unreachable = new Set<string>();
  readonly #arguments = new Map<object, unknown>();
  readonly #onReached: (state: RareState) => void;

  constructor(sides: Sides, onReached: (state: RareState) => void) {
    this.sides = sides;
    this.#onReached = onReached;
  }

  /** The memory store's view of the lock. */
  lock(name: string): Lock | undefined {
    return findLock(this.sides.step(), name);
  }

  queue(name: string): Waiter[] {
    const lock = this.lock(name);
    return lock ? listQueue(lock) : [];
  }

  /** Returns `given` from the move's first run, so duplicates use the same arguments. */
  asFirstSent<T>(move: object, given: T): T {
    if (!this.#arguments.has(move)) this.#arguments.set(move, given);
    return this.#arguments.get(move) as T;
  }

  /** Sends a request to both stores and compares replies, notifications, and locks. `caller` is a waiter's nonce. */
  async send(request: (commands: StoreCommands) => Promise<unknown>, caller?: string): Promise<void> {
    const { sides } = this;
    const queues = NAMES.map((name) => ({ name, waiters: this.queue(name) }));
    const [memory, server] = await sendToBoth(sides, ({ store }) =>
      request(lockCommands(store, NAMESPACE, undefined)),
    );
    const batches = queues.filter(
      ({ name, waiters }) => waiters.filter((one) => !this.queue(name).includes(one)).length >= BATCH,
    );
    if (batches.length > 0) this.#onReached("a batch");
    else agree("the replies", comparableReply(memory), comparableReply(server));

    const {
      status,
      place,
      freeInMs = 0,
    } = Object(server) as { status?: string; place?: number; freeInMs?: number };
    if (caller && status === "queued" && place === 1) this.#pollsAt.set(caller, sides.now + freeInMs);
    for (const { name, waiters } of batches) await finishBatches(sides, name, waiters.length);
    await this.#compareNotifications(batches.length > 0);
    await this.compareLocks();
    for (const name of NAMES) this.#compareFirstWaiter(name);
    for (const name of NAMES) this.#note(name);
  }

  /** Compares locks by listing them, which has no side effects. */
  async compareLocks(): Promise<void> {
    for (const name of NAMES) this.#compareKeys(name);
    const summarize = async ({ store }: Side) =>
      (await listNamedLocks(store, NAMESPACE, NAMES, {})).map(comparableSummary);
    agree("the locks", ...(await sendToBoth(this.sides, summarize)));
  }

  #compareKeys(name: string): void {
    const { call } = this.sides;
    if (!call) return;
    const key = `${NAMESPACE}:{${name}}`;
    const found = names(this.sides.step()).get(name);
    agree(`whether ${name} is a latch`, found?.kind === "latch", call("TYPE", key) === "hash");
    if (!found) forgetOnServer(this.sides, call("KEYS", `${key}*`) as string[]);
  }

  async #compareNotifications(inAnyOrder: boolean): Promise<void> {
    const [memory, server] = [await this.sides.memory.received(), await this.sides.server.received()];
    for (const message of server) {
      const [, type, nonce = "", freeInMs] = message.split(" ");
      if (type === "first") this.#pollsAt.set(nonce, this.sides.now + Number(freeInMs));
    }
    const compared = (messages: string[]) =>
      (inAnyOrder ? messages.toSorted() : messages).filter((message) =>
        isComparedMessage(message.split(" ")[1]),
      );
    agree("the notifications", compared(memory), compared(server));
  }

  /** Both stores must give the first waiter the same poll time, unless its stream was closed or its poll is due. */
  #compareFirstWaiter(name: string): void {
    const [first] = this.queue(name);
    if (!first) return;
    const { channel, nonce } = first.terms;
    if (channel === undefined || !hasSubscriber(this.sides.step(), channel)) this.#unreachable.add(nonce);
    const told = this.#pollsAt.get(nonce);
    const isDue = told !== undefined && told <= this.sides.now;
    if (this.#unreachable.has(nonce) || isDue) return;
    agree(`the times at which ${first.claim.attempt} polls`, first.pollsAt, told);
  }

  #note(name: string): void {
    const lock = this.lock(name);
    if (lock?.waiters.some(({ isSkipped }) => isSkipped)) this.#onReached("a skipped waiter");
    if ((lock?.holders.length ?? 0) > 8) this.#onReached("more than 8 holders");
    for (const { attempt, fence } of lock?.holders ?? []) this.fences.set(`${name} ${attempt}`, fence);
    for (const attempt of lock?.outcomes.keys() ?? []) this.outcomes.add(`${name} ${attempt}`);
    for (const attempt of lock?.cancelled.keys() ?? []) this.cancelled.add(`${name} ${attempt}`);
  }
}
