import type { JobHistoryBody } from "../../../protocol/index.ts";

type RecordedRun = JobHistoryBody["runs"][number];
/** `missed`: the job was due, and no delivery arrived. */
export type RunState = RecordedRun["state"] | "missed";
export type Run = Omit<RecordedRun, "state"> & { readonly state: RunState };

export function dueAt(run: Run): number {
  return run.scheduledAt ?? run.startedAt;
}

/** Runs are sorted latest first. Without one, it is the latest skipped delivery. */
export function findLatest(runs: readonly Run[]): Run | undefined {
  return runs.find(({ state }) => state !== "skipped" && state !== "missed") ?? runs[0];
}

const WORST_FIRST: readonly RunState[] = ["failed", "abandoned", "missed", "running", "skipped", "succeeded"];

/** The worst outcome counts. An occurrence that has succeeded is fine, however many attempts it needed. */
export function findState(runs: readonly Run[]): RunState {
  const outcomes = new Map<string, RunState>();
  for (const { occurrence, state } of runs.toSorted((a, b) => a.startedAt - b.startedAt)) {
    const before = outcomes.get(occurrence);
    if (before === "succeeded" || (state === "skipped" && before !== undefined)) continue;
    outcomes.set(occurrence, state);
  }
  const seen = new Set(outcomes.values());
  return WORST_FIRST.find((state) => seen.has(state)) ?? "skipped";
}

export function tookMs({ state, startedAt, endedAt }: Run): number | undefined {
  return state === "skipped" || endedAt === null ? undefined : endedAt - startedAt;
}

interface Job {
  readonly overdue: boolean;
  readonly lastSucceededAt: number | null;
  /** Missing in lists without the job's runs. */
  readonly runs?: readonly Run[];
  /** Earlier services send neither of these with the runs. */
  readonly state?: RunState | null;
  readonly error?: string | null;
}

function hasFailed(state: RunState | null): boolean {
  return state === "failed" || state === "abandoned";
}

/** Returns the state of the latest run, or `missed`: an old success says nothing about a job that is overdue. */
export function stateOfJob({
  overdue,
  runs = [],
  state = findLatest(runs)?.state ?? null,
}: Job): RunState | null {
  return overdue && !hasFailed(state) ? "missed" : state;
}

export function isInTrouble(job: Job): boolean {
  return job.overdue || hasFailed(stateOfJob(job)) || Boolean(job.error);
}

/** The first line of an error that says something. Prisma's messages, for one, begin with an empty line after the name. */
export function headline(error: string): string {
  const [first = "", second] = error
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  return second !== undefined && /^\S+:$/.test(first) ? `${first} ${second}` : first;
}

/** Returns the problem in words. An error comes first, since missed runs can follow from it. */
export function describeProblem(job: Job, ago: (at: number) => string): string | undefined {
  if (!isInTrouble(job)) return undefined;
  const { lastSucceededAt, runs = [], error = findLatest(runs)?.error } = job;
  if (error) return headline(error);
  const state = stateOfJob(job);
  if (state !== "missed") return state === "failed" ? "a run failed without an error" : "a run was cut off";
  return lastSucceededAt === null
    ? "has never succeeded"
    : `nothing has run for ${ago(lastSucceededAt)}: check the scheduler`;
}

/** Whether no later run of its occurrence has started. Runs are sorted latest first. */
export function isLatestRun(run: Run, runs: readonly Run[]): boolean {
  return run === runs.find(({ occurrence, state }) => occurrence === run.occurrence && state !== "skipped");
}

/** The latest run of each occurrence, if it failed. Latest first. */
export function listFailures(runs: readonly Run[]): Run[] {
  return runs.filter((run) => hasFailed(run.state) && isLatestRun(run, runs));
}
