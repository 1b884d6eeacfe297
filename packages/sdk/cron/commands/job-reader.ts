import type { RunOptions, Store } from "../../core/index.ts";
import { type DecodedJob, type DecodedTask, decodeHistories } from "../../runs/commands/decode-replies.ts";
import { jobKeys, jobLockName } from "../../runs/commands/redis-key-names.ts";
import { sendScript } from "../../runs/commands/send-script.ts";
import type { RunRecord } from "../../runs/commands/task-commands.ts";
import {
  createSlotBatcher,
  createTaskReader,
  type InspectsLocks,
  type ReadTasks,
} from "../../runs/commands/task-reader.ts";
import { historyScript } from "./scripts.generated.ts";

/** Long-running scripts get killed, and each job costs three commands. */
const JOBS_PER_SCRIPT = 15;

export interface JobReader {
  readonly tasks: ReadTasks;
  jobs(jobs: readonly string[], maxRunsPerJob: number, options: RunOptions): Promise<readonly DecodedJob[]>;
}

export function createJobReader(
  store: Store,
  namespace: string,
  locks: InspectsLocks | undefined,
): JobReader {
  const readInBatches = createSlotBatcher(store, namespace);
  const readTasks = createTaskReader(store, namespace, locks);
  return {
    tasks: readTasks,
    async jobs(
      jobs: readonly string[],
      maxRunsPerJob: number,
      options: RunOptions,
    ): Promise<readonly DecodedJob[]> {
      const foundJobs = await readInBatches(jobs, JOBS_PER_SCRIPT, jobLockName, async (batch) => {
        const keys = batch.flatMap((job) => jobKeys(namespace, job));
        return decodeHistories(await sendScript(store, historyScript, keys, [maxRunsPerJob], options), batch);
      });
      const inProgressRuns = foundJobs.flatMap(({ runs }) => runs.filter(({ state }) => state === "running"));
      if (inProgressRuns.length === 0) return foundJobs;
      const { found: tasks } = await readTasks(inProgressRuns, false, options);
      const taskByRun = new Map(inProgressRuns.map((run, i) => [run, tasks[i] ?? null]));
      return foundJobs.map((job) => {
        const runs = job.runs.flatMap((run) => reconcileRunState(run, taskByRun.get(run)));
        const successTimes = runs.flatMap((run) => (run.state === "succeeded" ? (run.endedAt ?? 0) : 0));
        const lastSucceededAt = Math.max(job.lastSucceededAt ?? 0, ...successTimes) || null;
        return { ...job, runs, lastSucceededAt };
      });
    },
  };
}

/**
 * Returns the actual state of a run that the history shows as running. The history can be stale after an interrupted
 * script or a crash, because it's written after the task record.
 *
 * @param task `undefined` if the run has ended and the history is accurate.
 */
function reconcileRunState(run: RunRecord, task: DecodedTask | null | undefined): RunRecord[] {
  if (task === undefined || task?.record.state === "unknown") return [run];
  // A task's record outlives all its runs. So if the record is missing or belongs to a later run, this run didn't
  // succeed.
  if (task === null || task.runId !== run.id) return [{ ...run, state: "abandoned" }];
  const { state, endedAt, error } = task.record;
  if (state === "running") return [task.overdue ? { ...run, overdue: true } : run];
  // The attempt was withdrawn: it never ran.
  if (state === "idle") return [];
  return [{ ...run, state, endedAt, error }];
}
