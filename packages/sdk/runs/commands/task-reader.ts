import { chunk } from "../../core/array-helpers.ts";
import { createSlotLookup, requestPerSlot } from "../../core/commands/cluster-slots.ts";
import { decodeInspect, decodeList } from "../../core/commands/decode-replies.ts";
import { scriptCaller } from "../../core/commands/run-lock-script.ts";
import { inspectScript } from "../../core/commands/scripts.generated.ts";
import { isCommandStore } from "../../core/commands/store-without-lua.ts";
import type { RunOptions, Store } from "../../core/index.ts";
import { isOverdue, type LockHolder } from "../overdue-runs.ts";
import { type DecodedTask, decodeTaskRecords } from "./decode-replies.ts";
import { chooseLockName, taskKeys } from "./redis-key-names.ts";
import { lookScript } from "./scripts.generated.ts";
import { sendScript } from "./send-script.ts";
import type { Task } from "./task-commands.ts";

/** Each task costs one command, and long-running scripts get terminated. */
export const TASKS_PER_SCRIPT = 50;

/** The state of a run's lock. `kind` is "unused" or missing if the database doesn't know the lock. */
export interface LockState {
  readonly kind: string | undefined;
  readonly holders: readonly LockHolder[];
}

export interface InspectsLocks {
  inspect(name: string): Promise<LockState>;
}

export type ReadTasks = (
  tasks: readonly Task[],
  includeResults: boolean,
  options: RunOptions,
  withExpiry?: boolean,
) => Promise<TaskReadResult>;

export function createSlotBatcher(store: Store, namespace: string) {
  const slotOf = createSlotLookup(store, namespace);

  /** Sends requests of up to `batchSize` rows each, grouped by the slot of each row's lock. */
  return async function sendInBatches<Row, T>(
    rows: readonly Row[],
    batchSize: number,
    lockNameFor: (row: Row) => string,
    sendBatch: (batch: readonly Row[]) => Promise<readonly T[]>,
  ): Promise<T[]> {
    const batchPromises = chunk(rows, batchSize).map((batch) =>
      requestPerSlot(store, batch, (row) => slotOf(lockNameFor(row)), sendBatch),
    );
    return (await Promise.all(batchPromises)).flat();
  };
}

export function createTaskReader(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
): ReadTasks {
  const sendInBatches = createSlotBatcher(store, namespace);

  async function readRecords(
    tasks: readonly Task[],
    scriptArgs: readonly number[],
    options: RunOptions,
  ): Promise<TaskReadResult> {
    let now = 0;
    const jobLockFor = (task: Task) => chooseLockName(task, "job");
    const found = await sendInBatches(tasks, TASKS_PER_SCRIPT, jobLockFor, async (batch) => {
      const keys = batch.map((task) => taskKeys(namespace, task)[0] ?? "");
      const reply = decodeTaskRecords(
        await sendScript(store, lookScript, keys, scriptArgs, options),
        batch.length,
      );
      now = reply.now;
      return reply.found;
    });
    return { now, found };
  }

  return async function readTasks(
    tasks: readonly Task[],
    includeResults: boolean,
    options: RunOptions,
    withExpiry = false,
  ): Promise<TaskReadResult> {
    const scriptArgs = [Number(includeResults), Number(withExpiry)];
    const firstReadResult = await readRecords(tasks, scriptArgs, options);
    const lockByRun = await inspectRunLocks(store, namespace, locks, tasks, firstReadResult, options);
    const hasEndedRun = [...lockByRun].some(([run, lock]) => hasLostLease(run, lock, firstReadResult.now));
    // A run may have finished normally and released its lock since the first read. If so, its outcome is recorded by
    // now, so read again before reporting any run as abandoned.
    const { now, found } = hasEndedRun ? await readRecords(tasks, scriptArgs, options) : firstReadResult;
    function withLeaseState(run: DecodedTask | null, i: number): DecodedTask | null {
      const earlierRun = firstReadResult.found[i];
      if (run?.record.state !== "running" || earlierRun?.runId !== run.runId) return run;
      const lock = lockByRun.get(earlierRun);
      if (hasLostLease(run, lock, firstReadResult.now)) return asAbandoned(run);
      return isOverdue(lock?.holders[0], now) ? { ...run, overdue: true } : run;
    }
    return { now, found: found.map(withLeaseState) };
  };
}

function asAbandoned(runningTask: DecodedTask): DecodedTask {
  return { ...runningTask, record: { ...runningTask.record, state: "abandoned" } };
}

/** The database remembers a lock for at least this long after the lock was last held. */
const LOCK_RETENTION_MS = 60_000;

/** Tasks in request order. */
interface TaskReadResult {
  readonly now: number;
  readonly found: readonly (DecodedTask | null)[];
}

/** Returns each lock's state, in `names` order, with at most one holder each. */
export async function inspectLocks(
  store: Store,
  namespace: string,
  names: readonly string[],
  options: RunOptions,
): Promise<readonly LockState[]> {
  if (isCommandStore(store)) {
    const commands = store.lockCommands(store, namespace, undefined);
    return Promise.all(names.map((name) => commands.inspect(name, 1, options)));
  }
  const runScript = scriptCaller(store, namespace, undefined);
  return requestPerSlot(store, names, createSlotLookup(store, namespace), async (batch) => {
    const reply = await runScript(inspectScript, "inspect", batch, [1], options);
    return batch.length === 1 ? [decodeInspect(reply)] : decodeList(reply).map(decodeInspect);
  });
}

/**
 * A killed process records no outcome, so its run could appear active for `lockAtMostForMs`. Its lease expires much
 * sooner, so checking the lock reveals that the run has ended.
 */
function hasLostLease(run: DecodedTask, lock: LockState | undefined, now: number): boolean {
  // Without permission to read locks, assume a run is active until its deadline.
  if (!lock) return false;
  if ((lock.kind ?? "unused") === "unused") return now - (run.record.startedAt ?? now) > LOCK_RETENTION_MS;
  return lock.holders.every(({ fence }) => fence !== run.fence);
}

/** Returns the lock of each run that's recorded as running, or `undefined` if it can't be read. */
async function inspectRunLocks(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
  tasks: readonly Task[],
  { now, found }: TaskReadResult,
  options: RunOptions,
): Promise<ReadonlyMap<DecodedTask, LockState | undefined>> {
  const runningTasks = found.flatMap((run, i) => {
    const task = tasks[i];
    return task && run?.record.state === "running" ? { run, name: chooseLockName(task, run.lock) } : [];
  });
  if (runningTasks.length === 0) return new Map();
  const names = [...new Set(runningTasks.map(({ name }) => name))];
  const lockStates = await inspectLocks(store, namespace, names, options).catch(() => []);
  const entries = runningTasks.map(async ({ name, run }) => {
    const lock = lockStates[names.indexOf(name)];
    const mayBeElsewhere = locks && hasLostLease(run, lock, now);
    return [run, mayBeElsewhere ? await locks.inspect(name).catch(() => undefined) : lock] as const;
  });
  return new Map(await Promise.all(entries));
}
