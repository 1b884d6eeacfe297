import { subscribeTo } from "../../../core/commands/connection.ts";
import type { RunOptions, Store } from "../../../core/store/store.ts";
import type { OnceCommands } from "../../../once/commands/once-commands.ts";
import type { CombinedJobCommands } from "../../../runs/commands/combined-job-commands.ts";
import type { CronStoreCommands } from "../../../runs/commands/cron-store.ts";
import type { InspectsLocks } from "../../../runs/commands/task-reader.ts";
import type { ReadResult, RunningAttempt } from "../jobs/running-attempt.ts";
import { RETENTION_MS } from "../lock/lock.ts";
import { createSender } from "./send.ts";

/** Pass `locks` if the runs' locks are in another store. */
export function cronCommands(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
): CronStoreCommands {
  const send = createSender(store, namespace);

  async function hasLostLease({ lock, fence, ageMs }: RunningAttempt, options: RunOptions): Promise<boolean> {
    const { kind = "unused", holders } = await (locks?.inspect(lock) ?? send("inspect", [lock, 1], options));
    // A store remembers a lock for a minute after it was last held. If the attempt started within the last minute and
    // this store doesn't know its lock, the lock may be in another store. Don't treat that lease as lost.
    if (kind === "unused" && ageMs <= RETENTION_MS) return false;
    return holders.every((holder) => holder.fence !== fence);
  }

  async function read<T>(
    options: RunOptions,
    request: (lost: string[]) => Promise<ReadResult<T>>,
  ): Promise<T> {
    const { answer: reply, running } = await request([]);
    const isLost = await Promise.all(running.map((attempt) => hasLostLease(attempt, options)));
    const lost = running.filter((_, i) => isLost[i]).map(({ id }) => id);
    return lost.length === 0 ? reply : (await request(lost)).answer;
  }

  return {
    begin: (request, options) => send("begin", [request], options),
    finish: (request, options) => send("finish", [request], options),
    forget: (request, options) => send("forget", [request], options),
    removeJob: ({ job }, options) => send("remove-job", [job], options),
    reopen: ({ force, ...task }, options) =>
      read(options, (lost) => send("reopen", [task, force, lost], options)),
    look: ({ tasks, results, details }, options) =>
      read(options, (lost) => send("look", [tasks, results, lost, details], options)),
    history: ({ job, limit }, options) =>
      read(options, (lost) => send("history", [job, limit, lost], options)),
    jobs: (query, options) => read(options, (lost) => send("jobs", [query, lost], options)),
    subscribe: subscribeTo(store, namespace),
  };
}

export function combinedJobCommands(store: Store, namespace: string): CombinedJobCommands {
  const send = createSender(store, namespace);
  return {
    acquireAndBegin: (request, target, claim, terms, mode, maxWaiters, options) =>
      send("acquire-and-begin-job", [request, { target, claim, terms }, mode, maxWaiters], options),
    finishAndRelease: (request, lease, claim, options) =>
      send("finish-and-release-job", [request, { ...lease, ...claim }], options),
    withdrawStart: (call, options) => send("withdraw-job-start", [call], options),
  };
}

export function onceCommands(store: Store, namespace: string): OnceCommands {
  const send = createSender(store, namespace);
  return {
    acquireAndBegin: (request, target, claim, terms, mode, maxWaiters, options) =>
      send("acquire-and-begin", [request, { target, claim, terms }, mode, maxWaiters], options),
    finishAndRelease: (request, lease, claim, options) =>
      send("finish-and-release", [request, { ...lease, ...claim }], options),
    withdrawStart: (call, options) => send("withdraw-start", [call], options),
  };
}
