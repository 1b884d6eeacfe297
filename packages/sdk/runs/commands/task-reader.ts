import { isCommandStore } from "../../core/commands/command-store.ts";
import { decodeInspect, list } from "../../core/commands/replies.ts";
import { scriptCaller } from "../../core/commands/script-caller.ts";
import { inspectScript } from "../../core/commands/scripts.generated.ts";
import { createSlotLookup, perSlot } from "../../core/commands/slots.ts";
import type { Json, Reply, RunOptions, Script, Store } from "../../core/index.ts";
import type { RunRecord, Task } from "../commands.ts";
import { historyScript, lookScript } from "../scripts.generated.ts";
import { chooseLockName, jobKeys, jobLock, taskKeys } from "./keys.ts";
import { decodeHistories, decodeLook, type FoundJob, type FoundTask } from "./replies.ts";

/** Limits per script, since a long script is stopped. A task costs one command, a job three. */
const TASKS_PER_SCRIPT = 50;
const JOBS_PER_SCRIPT = 15;

export type RunScript = (
  script: Script,
  keys: readonly string[],
  args: readonly unknown[],
  options: RunOptions,
) => Promise<Reply>;

/** What is known of a run's lock. `kind` is "unused" or missing if the database does not know the name. */
export interface LockState {
  readonly kind: string | undefined;
  readonly holders: readonly { readonly fence: number; readonly metadata: Json | undefined }[];
}

export interface InspectsLocks {
  inspect(name: string): Promise<LockState>;
}

/** Reads records in as many scripts as needed. */
export interface Reader {
  tasks(tasks: readonly Task[], results: boolean, options: RunOptions): Promise<FoundTasks>;
  jobs(jobs: readonly string[], limit: number, options: RunOptions): Promise<readonly FoundJob[]>;
}

function createBatcher(store: Store, namespace: string) {
  const slotOf = createSlotLookup(store, namespace);

  /** Makes a request for up to `most` rows in each slot. A row has the slot of its lock. */
  return async function inScripts<Row, T>(
    rows: readonly Row[],
    most: number,
    lockNameFor: (row: Row) => string,
    request: (part: readonly Row[]) => Promise<readonly T[]>,
  ): Promise<T[]> {
    const parts = inParts(rows, most).map((part) =>
      perSlot(store, part, (row) => slotOf(lockNameFor(row)), request),
    );
    return (await Promise.all(parts)).flat();
  };
}

export function createTaskReader(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
  run: RunScript,
): Reader["tasks"] {
  const inScripts = createBatcher(store, namespace);

  async function look(tasks: readonly Task[], results: boolean, options: RunOptions): Promise<FoundTasks> {
    let now = 0;
    const jobLockFor = (task: Task) => chooseLockName(task, "job");
    const found = await inScripts(tasks, TASKS_PER_SCRIPT, jobLockFor, async (part) => {
      const keys = part.map((task) => taskKeys(namespace, task)[0] ?? "");
      const reply = decodeLook(await run(lookScript, keys, [Number(results)], options), part.length);
      now = reply.now;
      return reply.found;
    });
    return { now, found };
  }

  return async function readTasks(
    tasks: readonly Task[],
    results: boolean,
    options: RunOptions,
  ): Promise<FoundTasks> {
    const first = await look(tasks, results, options);
    const ended = await endedRuns(store, namespace, locks, tasks, first, options);
    if (ended.length === 0) return first;
    // A run records its end before it releases its lock, so it may have ended properly in the meantime.
    const { now, found } = await look(tasks, results, options);
    const hasEnded = (run: FoundTask, i: number) => {
      const before = first.found[i];
      return run.record.state === "running" && before && before.runId === run.runId && ended.includes(before);
    };
    return { now, found: found.map((run, i) => (run && hasEnded(run, i) ? asAbandoned(run) : run)) };
  };
}

export function createReader(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
  run: RunScript,
): Reader {
  const inScripts = createBatcher(store, namespace);
  const readTasks = createTaskReader(store, namespace, locks, run);
  return {
    tasks: readTasks,
    async jobs(jobs: readonly string[], limit: number, options: RunOptions): Promise<readonly FoundJob[]> {
      const found = await inScripts(jobs, JOBS_PER_SCRIPT, jobLock, async (part) => {
        const keys = part.flatMap((job) => jobKeys(namespace, job));
        return decodeHistories(await run(historyScript, keys, [limit], options), part);
      });
      // The history can be outdated: see `settled`.
      const running = found.flatMap(({ runs }) => runs.filter(({ state }) => state === "running"));
      if (running.length === 0) return found;
      const { found: tasks } = await readTasks(running, false, options);
      const known = new Map(running.map((run, i) => [run, tasks[i] ?? null]));
      return found.map((job) => {
        const runs = job.runs.flatMap((run) => settled(run, known.get(run)));
        const successes = runs.flatMap((run) => (run.state === "succeeded" ? (run.endedAt ?? 0) : 0));
        const lastSucceededAt = Math.max(job.lastSucceededAt ?? 0, ...successes) || null;
        return { ...job, runs, lastSucceededAt };
      });
    },
  };
}

/**
 * Returns the true state of a run that the history shows as running. The task's record is written first, so a stopped
 * script or a crash can leave the history outdated.
 *
 * @param task `undefined`: the run has ended, and the history is right.
 */
function settled(run: RunRecord, task: FoundTask | null | undefined): RunRecord[] {
  if (task === undefined || task?.record.state === "unknown") return [run];
  // The record outlives every run of its task. If it belongs to a later run, this one has not succeeded.
  if (task === null || task.runId !== run.id) return [{ ...run, state: "abandoned" }];
  const { state, endedAt, error } = task.record;
  if (state === "running") return [run];
  // The attempt was withdrawn: it never ran.
  if (state === "idle") return [];
  return [{ ...run, state, endedAt, error }];
}

function asAbandoned(run: FoundTask): FoundTask {
  return { ...run, record: { ...run.record, state: "abandoned" } };
}

export function inParts<T>(all: readonly T[], size: number): readonly T[][] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
}

/** The database remembers a lock for longer than this after it was held. */
const REMEMBERED_MS = 60_000;

/** Tasks in the order of the request. */
interface FoundTasks {
  readonly now: number;
  readonly found: readonly (FoundTask | null)[];
}

/** Returns the state of locks in the order of their names, each with one holder at most. */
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
  const run = scriptCaller(store, namespace, undefined);
  return perSlot(store, names, createSlotLookup(store, namespace), async (some) => {
    const reply = await run(inspectScript, "inspect", some, [1], options);
    return some.length === 1 ? [decodeInspect(reply)] : list(reply).map(decodeInspect);
  });
}

/**
 * Returns those that are recorded as running, but whose lock has ended. A killed process records no end, and its run could
 * last for `lockAtMostForMs`, but its lock is free much sooner.
 */
async function endedRuns(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
  tasks: readonly Task[],
  { now, found }: FoundTasks,
  options: RunOptions,
): Promise<readonly FoundTask[]> {
  const running = found.flatMap((run, i) => {
    const task = tasks[i];
    return task && run?.record.state === "running" ? { run, name: chooseLockName(task, run.lock) } : [];
  });
  if (running.length === 0) return [];
  const hasEnded = (run: FoundTask, lock: LockState | undefined) => {
    if ((lock?.kind ?? "unused") === "unused")
      return lock !== undefined && now - (run.record.startedAt ?? now) > REMEMBERED_MS;
    return lock?.holders.every(({ fence }) => fence !== run.fence);
  };
  const names = [...new Set(running.map(({ name }) => name))];
  // Without the right to read locks, a run counts until its latest possible end.
  const states = await inspectLocks(store, namespace, names, options).catch(() => []);
  const ended = running.filter(({ name, run }) => hasEnded(run, states[names.indexOf(name)]));
  if (!locks) return ended.map(({ run }) => run);
  const checked = await Promise.all(
    ended.map(async ({ name, run }) => hasEnded(run, await locks.inspect(name).catch(() => undefined))),
  );
  return ended.flatMap(({ run }, i) => (checked[i] ? run : []));
}
