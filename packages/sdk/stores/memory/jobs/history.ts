import { TASK_LIMITS } from "../../../runs/check.ts";
import type { BeginAsk, RunRecord, Task } from "../../../runs/commands/task-commands.ts";
import { openTable, type Step } from "../database/database.ts";
import type { Table } from "../database/table.ts";

// The runs of a job, and its skipped deliveries. A key of `once` has no history, so these functions ignore it.

export interface History {
  /** By the time of their start, newest first. */
  runs: RunRecord[];
  keptUntil: number;
}

export function histories(step: Step): Table<History> {
  return openTable(step, "histories");
}

/** Adds a line for a delivery, unless a repetition has added it. */
export function addRun(
  step: Step,
  { task, scheduledAt, host, metadata }: BeginAsk,
  line: Pick<RunRecord, "id" | "state" | "why" | "attempt" | "fence" | "startedAt" | "endedAt">,
  keepMs: number,
): void {
  if ("once" in task) return;
  const history = histories(step).get(task.job) ?? { runs: [], keptUntil: 0 };
  history.keptUntil = Math.max(history.keptUntil, step.now + keepMs);
  histories(step).set(task.job, history);
  if (history.runs.some(({ id }) => id === line.id)) return;

  history.runs.unshift({ ...task, ...line, scheduledAt, host, metadata: copyJson(metadata), error: null });
  // A repetition may add its run after later ones, if the job was removed in between.
  history.runs.sort((a, b) => b.startedAt - a.startedAt);
  if (history.runs.length <= TASK_LIMITS.runs.max) return;
  // The latest run that started stays, since it shows the state of the job.
  const isOldestKept = history.runs.find(hasStarted) === history.runs.at(-1);
  history.runs.splice(isOldestKept ? -2 : -1, 1);
}

/** Records how a run has ended, unless that has been done. */
export function endRun(step: Step, task: Task, id: string, ending: Partial<RunRecord>): void {
  const history = "job" in task && histories(step).get(task.job);
  if (history)
    history.runs = history.runs.map((run) =>
      run.id === id && run.state !== ending.state ? { ...run, ...copyJson(ending) } : run,
    );
}

export function dropRun(step: Step, task: Task, id: string): void {
  const history = "job" in task && histories(step).get(task.job);
  if (history) history.runs = history.runs.filter((run) => run.id !== id);
}

export function hasStarted({ state }: RunRecord): boolean {
  return state !== "skipped";
}

/** Counts the occurrences that had to give way to another one since the latest start. */
export function countRefusedOccurrences(step: Step, job: string): number {
  const refused = new Set<string>();
  for (const run of histories(step).get(job)?.runs ?? []) {
    if (hasStarted(run)) break;
    if (run.why === "overlap" || run.why === "too-soon") refused.add(run.occurrence);
  }
  return refused.size;
}

/** A database keeps a copy: a caller that changes its object afterwards changes nothing here. */
export function copyJson<T>(json: T): T {
  return JSON.parse(JSON.stringify(json)) as T;
}
