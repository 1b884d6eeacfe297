import { listNamedLocks } from "../../../../../packages/sdk/core/commands/list-locks.ts";
import type { StoreCommands } from "../../../../../packages/sdk/core/commands/lock-commands.ts";
import { lockCommands } from "../../../../../packages/sdk/core/commands/lock-scripts.ts";
import { hasSubscriber } from "../../../../../packages/sdk/stores/memory/database/database.ts";
import { lockNamesTable } from "../../../../../packages/sdk/stores/memory/database/lock-names-table.ts";
import {
  findLock,
  type Lock,
  type Waiter,
} from "../../../../../packages/sdk/stores/memory/lock/lock-state.ts";
import { listActiveWaiters } from "../../../../../packages/sdk/stores/memory/lock/waiter-queue.ts";
import {
  comparableReply,
  comparableSummary,
  deleteOnServer,
  finishBatches,
  isComparedMessage,
  MIN_BATCH_SIZE,
} from "../allowed-differences.ts";
import { assertSame, sendToBoth } from "../compare-stores.ts";
import { type ComparedStore, NAMESPACE, type StorePair } from "../memory-and-redis-stores.ts";

export const LOCK_NAMES = ["a", "b"];

export type RareState = "a skipped waiter" | "a batch" | "more than 8 holders";

/** State for one sequence of moves on locks and latches. */
export class LockSequenceState {
  readonly sides: StorePair;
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

  constructor(sides: StorePair, onReached: (state: RareState) => void) {
    this.sides = sides;
    this.#onReached = onReached;
  }

  /** The memory store's view of the lock. */
  lock(name: string): Lock | undefined {
    return findLock(this.sides.step(), name);
  }

  queue(name: string): Waiter[] {
    const lock = this.lock(name);
    return lock ? listActiveWaiters(lock) : [];
  }

  /** Returns `value` from the move's first run, so duplicates use the same arguments. */
  memoizeArgument<T>(operation: object, value: T): T {
    if (!this.#arguments.has(operation)) this.#arguments.set(operation, value);
    return this.#arguments.get(operation) as T;
  }

  /**
   * Sends a request to both stores and compares replies, notifications, and locks. `callerNonce` is a waiter's nonce.
   */
  async send(request: (commands: StoreCommands) => Promise<unknown>, callerNonce?: string): Promise<void> {
    const { sides } = this;
    const queues = LOCK_NAMES.map((name) => ({ name, waiters: this.queue(name) }));
    const [memory, server] = await sendToBoth(sides, ({ store }) =>
      request(lockCommands(store, NAMESPACE, undefined)),
    );
    const batches = queues.filter(
      ({ name, waiters }) =>
        waiters.filter((waiter) => !this.queue(name).includes(waiter)).length >= MIN_BATCH_SIZE,
    );
    if (batches.length > 0) this.#onReached("a batch");
    else assertSame("the replies", comparableReply(memory), comparableReply(server));

    const {
      status,
      place,
      freeInMs = 0,
    } = Object(server) as { status?: string; place?: number; freeInMs?: number };
    if (callerNonce && status === "queued" && place === 1)
      this.#pollsAt.set(callerNonce, sides.now + freeInMs);
    for (const { name, waiters } of batches) await finishBatches(sides, name, waiters.length);
    await this.#compareNotifications(batches.length > 0);
    await this.compareLocks();
    for (const name of LOCK_NAMES) this.#compareFirstWaiter(name);
    for (const name of LOCK_NAMES) this.#recordLockState(name);
  }

  /** Compares locks by listing them, which has no side effects. */
  async compareLocks(): Promise<void> {
    for (const name of LOCK_NAMES) this.#compareKeys(name);
    const summarize = async ({ store }: ComparedStore) =>
      (await listNamedLocks(store, NAMESPACE, LOCK_NAMES, {})).map(comparableSummary);
    assertSame("the locks", ...(await sendToBoth(this.sides, summarize)));
  }

  #compareKeys(name: string): void {
    const { call } = this.sides;
    if (!call) return;
    const key = `${NAMESPACE}:{${name}}`;
    const entry = lockNamesTable(this.sides.step()).get(name);
    assertSame(`whether ${name} is a latch`, entry?.kind === "latch", call("TYPE", key) === "hash");
    if (!entry) deleteOnServer(this.sides, call("KEYS", `${key}*`) as string[]);
  }

  async #compareNotifications(inAnyOrder: boolean): Promise<void> {
    const [memory, server] = [await this.sides.memory.received(), await this.sides.server.received()];
    for (const message of server) {
      const [, type, nonce = "", freeInMs] = message.split(" ");
      if (type === "first") this.#pollsAt.set(nonce, this.sides.now + Number(freeInMs));
    }
    const comparableMessages = (messages: string[]) =>
      (inAnyOrder ? messages.toSorted() : messages).filter((message) =>
        isComparedMessage(message.split(" ")[1]),
      );
    assertSame("the notifications", comparableMessages(memory), comparableMessages(server));
  }

  /** Both stores must give the first waiter the same poll time, unless its stream was closed or its poll is due. */
  #compareFirstWaiter(name: string): void {
    const [first] = this.queue(name);
    if (!first) return;
    const { channel, nonce } = first.terms;
    if (channel === undefined || !hasSubscriber(this.sides.step(), channel)) this.#unreachable.add(nonce);
    const serverPollsAt = this.#pollsAt.get(nonce);
    const isDue = serverPollsAt !== undefined && serverPollsAt <= this.sides.now;
    if (this.#unreachable.has(nonce) || isDue) return;
    assertSame(`the times at which ${first.claim.attempt} polls`, first.pollsAt, serverPollsAt);
  }

  #recordLockState(name: string): void {
    const lock = this.lock(name);
    if (lock?.waiters.some(({ isSkipped }) => isSkipped)) this.#onReached("a skipped waiter");
    if ((lock?.holders.length ?? 0) > 8) this.#onReached("more than 8 holders");
    for (const { attempt, fence } of lock?.holders ?? []) this.fences.set(`${name} ${attempt}`, fence);
    for (const attempt of lock?.outcomes.keys() ?? []) this.outcomes.add(`${name} ${attempt}`);
    for (const attempt of lock?.cancelled.keys() ?? []) this.cancelled.add(`${name} ${attempt}`);
  }
}
