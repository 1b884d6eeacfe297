import type { InspectReply } from "../../../../packages/sdk/core/commands/decode-replies.ts";
import { lockCommands } from "../../../../packages/sdk/core/commands/lock-scripts.ts";
import type { ListedLock } from "../../../../packages/sdk/core/commands/read-lock-records.ts";
import type {
  JobHistory,
  JobPage,
  Task,
  TaskRecord,
} from "../../../../packages/sdk/runs/commands/task-commands.ts";
import { hasSubscriber } from "../../../../packages/sdk/stores/memory/database/database.ts";
import type { Lock, Waiter } from "../../../../packages/sdk/stores/memory/lock/lock-state.ts";
import {
  findWaiter,
  hasTimedOut,
  isWaiterAbsent,
  listActiveWaiters,
} from "../../../../packages/sdk/stores/memory/lock/waiter-queue.ts";
import { MismatchError } from "./compare-stores.ts";
import type { LockSequenceState } from "./locks/operation-sequence-state.ts";
import { NAMESPACE, type StorePair } from "./memory-and-redis-stores.ts";

// The allowed differences between the Lua scripts and the memory store. Everything else must match.

// 1. Retention. The memory store keeps data exactly as long as guaranteed. The server may keep it longer, because exact
//    expiration would cost extra commands, but never expires it early.

/** Deletes server keys for data the memory store has dropped. @throws MismatchError if a key has no TTL. */
export function deleteOnServer({ call }: StorePair, keys: readonly string[]): void {
  if (!call || keys.length === 0 || call("EXISTS", ...keys) === 0) return;
  for (const key of keys) {
    if (call("PTTL", key) === -1) throw new MismatchError(`The key ${key} has no TTL.`);
    call("DEL", key);
  }
}

/** How much longer the server reports a stopped job's schedule. The test clock skips this period. */
export const SCHEDULE_GRACE_MS = 900_000;

/** Whether a request retries an attempt or call that the memory store no longer tracks. Such requests aren't sent. */
export function isUntrackedRetry(state: LockSequenceState, name: string, id: string): boolean {
  const lock = state.lock(name);
  if (lock?.outcomes.has(id)) return false;
  const isCanceled = (lock?.cancelled.get(id) ?? 0) > state.sides.now;
  return state.outcomes.has(`${name} ${id}`) || (state.cancelled.has(`${name} ${id}`) && !isCanceled);
}

// 2. Batches. The memory store serves all waiters that fit in one step. A script serves a limited number and leaves the
//    rest to the next script, so it may reply before all are served. A script also removes at most 250 expired leases.
//    No sequence has that many, so test/lua/interrupted/commands-per-script-limit.test.ts covers that limit.

/** The smallest batch size, used when a script operates on two locks. */
export const MIN_BATCH_SIZE = 6;

/** Runs extra scripts to serve the remaining batches, as a waiter told to poll would. */
export async function finishBatches({ server }: StorePair, name: string, waiters: number): Promise<void> {
  const commands = lockCommands(server.store, NAMESPACE, undefined);
  for (let served = 0; served < waiters; served += MIN_BATCH_SIZE) await commands.inspect(name, 1, {});
}

// 3. Detecting absent waiters. The memory store knows which leases are reservations and which waiters are subscribed or
//    polling. The scripts infer this, and after a missed reservation they only grant the lock to a waiter that polls (a
//    liveness check). After a lease expires, the test therefore has the first live waiter send the next request, as in real
//    use. Both stores must then skip the same dead waiters on a mutex. Ambiguous waiters are canceled before the clock
//    advances.
//
// As a result, liveness checks aren't compared for frozen waiters, which have an open stream but never respond. The memory
// store waits one claim window per frozen waiter, while the scripts wait 3/4 of a window per frozen client. The
// simulation covers frozen clients.

/** The waiter that polls after a lease has expired. */
export function firstLiveWaiter(state: LockSequenceState, lock: Lock): Waiter | undefined {
  const step = state.sides.step();
  return listActiveWaiters(lock).find((waiter) => !hasTimedOut(waiter, step.now) && !isDead(state, waiter));
}

/**
 * Finds a waiter to cancel before the clock advances to `targetTime`, because the stores might treat it differently.
 */
export function findAmbiguousWaiter(
  state: LockSequenceState,
  lock: Lock,
  targetTime: number,
): Waiter | undefined {
  const queue = listActiveWaiters(lock);
  const expiring = lock.holders.filter(({ expiresAt }) => expiresAt <= targetTime);
  const looksReserved = (fence: number, expiresAt: number) =>
    expiresAt - Math.floor(fence / 1000) <= (queue[0]?.terms.claimMs ?? 0);
  const isUnambiguous =
    lock.kind === "mutex" &&
    queue[0]?.terms.channel !== undefined &&
    expiring.every(
      ({ isReserved, fence, expiresAt, terms }) =>
        isReserved === looksReserved(fence, expiresAt) && terms.lockDelayMs === 0,
    );
  return lock.waiters.find((waiter) => {
    // The scripts only keep a skipped waiter's position for a limited time.
    if (waiter.isSkipped) return targetTime - waiter.askedAt > 60_000;
    if (expiring.length === 0) return false;
    if (hasTimedOut(waiter, targetTime))
      return queue.length >= MIN_BATCH_SIZE || queue.some((queued) => isDead(state, queued));
    return (
      isDead(state, waiter) &&
      !(isUnambiguous && isWaiterAbsent({ ...state.sides.step(), now: targetTime }, waiter))
    );
  });
}

/**
 * A skipped waiter returning to an empty queue gets a new ticket from the scripts but keeps its old one in the memory
 * store.
 */
export function returnsToEmptyQueue(state: LockSequenceState, name: string, attempt: string): boolean {
  const lock = state.lock(name);
  if (!lock || !findWaiter(lock, attempt)?.isSkipped) return false;
  return (
    lock.holders.length === 0 ||
    listActiveWaiters(lock).every((waiter) => hasTimedOut(waiter, state.sides.now))
  );
}

function isDead({ sides }: LockSequenceState, { terms }: Waiter): boolean {
  return terms.channel !== undefined && !hasSubscriber(sides.step(), terms.channel);
}

/**
 * Whether a message must match in both stores. The scripts also publish `ping` to detect subscribers, and send `first`
 * to more waiters. For `first`, only the first waiter's final poll time is compared.
 * `late-backup-waiter.test.ts` checks that both stores also notify a backup that joins late.
 */
export function isComparedMessage(type: string | undefined): boolean {
  return type !== "first" && type !== "ping";
}

// 4. Minor differences.

/** The server orders runs within a millisecond by ID, while the memory store orders them by arrival. */
export const JOB_PAUSE_MS = 1;

/** The server records a resize in milliseconds and assumes waiters from the same millisecond arrived before it. */
export const RESIZE_PAUSE_MS = 1;

export function comparableReply(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(comparableReply);
  // The lock scripts can't distinguish a latch from any other non-lock key.
  if (typeof reply === "string")
    return reply.replace(/as a latch of capacity \d+/, "by something that is not a lock");
  return Object(reply).holders ? comparableInspection(reply as InspectReply) : reply;
}

function comparableInspection({ closedUntil, holders, waiters, ...lock }: InspectReply): unknown {
  return {
    ...lock,
    // The server may still report an expired lock-delay.
    closedUntil: closedUntil > lock.serverNow ? closedUntil : 0,
    holders: holders.map((holder) => comparableHolder(lock.kind, holder)),
    // See difference 3 (absent waiters).
    waiters: waiters.map(({ gone: _, ...waiter }) => waiter),
  };
}

export function comparableSummary({ holder, ...lock }: ListedLock): unknown {
  return { ...lock, holder: holder && comparableHolder(lock.kind, holder) };
}

/** With more than 8 holders, the server only knows the newest ones' renewal times. */
function comparableHolder<Holder extends { renewedAt?: number | undefined }>(
  kind: string,
  holder: Holder,
): Holder {
  return kind === "mutex" ? holder : { ...holder, renewedAt: undefined };
}

const WEEK_MS = 604_800_000;
const JOB_RESULT_SLACK_MS = 60_000;

/**
 * Results expire at an exact time, except that the server may keep a job's for up to a minute more than a week. Other
 * records may expire later on the server.
 */
export function comparableTasks(reply: unknown, tasks: readonly Task[]): unknown {
  const { records } = Object(reply) as { records?: readonly (TaskRecord | null)[] };
  const comparableExpiry = ({ state, endedAt, once }: TaskRecord, task?: Task) => {
    if (state !== "succeeded") return 0;
    const weekAfterEnd = (endedAt ?? 0) + WEEK_MS;
    const slackMs = (once?.keptUntil ?? 0) - weekAfterEnd;
    const hasSlack = task && "job" in task && slackMs > 0 && slackMs <= JOB_RESULT_SLACK_MS;
    return hasSlack ? weekAfterEnd : once?.keptUntil;
  };
  const comparable = (record: TaskRecord | null, index: number) =>
    record?.once
      ? { ...record, once: { ...record.once, keptUntil: comparableExpiry(record, tasks[index]) } }
      : record;
  return records ? { ...Object(reply), records: records.map(comparable) } : reply;
}

/**
 * Skipped deliveries can make a history outlive its job. The server may then derive the last success from the runs. Its
 * `previousRun` may also have left the history, as a withdrawn run does, which only makes the client read that again.
 */
export function comparableJobReply(reply: unknown): unknown {
  const { periodCheck, answer } = Object(reply) as { periodCheck?: object; answer?: unknown };
  if (answer) return { ...Object(reply), answer: comparableJobReply(answer) };
  if (periodCheck) return { ...Object(reply), periodCheck: { ...periodCheck, previousRun: null } };
  const { jobs, runs, lastSucceededAt } = Object(reply) as Partial<JobPage & JobHistory>;
  if (jobs) return { ...Object(reply), jobs: jobs.map(comparableJobReply) };
  if (!runs) return reply;
  const successes = runs.map(({ state, endedAt }) => (state === "succeeded" ? (endedAt ?? 0) : 0));
  return { ...Object(reply), lastSucceededAt: lastSucceededAt ?? (Math.max(0, ...successes) || null) };
}
