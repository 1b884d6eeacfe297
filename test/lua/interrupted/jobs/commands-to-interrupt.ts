import type { Script } from "../../../../packages/sdk/core/index.ts";
import { reopenScript } from "../../../../packages/sdk/cron/commands/scripts.generated.ts";
import type { BeginAsk, CronCommands, FinishAsk, Task } from "../../../../packages/sdk/cron/index.ts";
import type { Fixture } from "../../../support/fixture.ts";

export const OCCURRENCE = "a";
const LIMITS = { lockAtMostForMs: 60_000, keepForMs: 600_000 };
const CALLER_INFO = { host: "worker-1", metadata: { region: "fra" } };

/** Tasks that no other test uses. */
export function taskFactories(f: Fixture): { newJob: () => Task; newKey: () => Task } {
  return {
    newJob: () => ({ job: f.name(), occurrence: OCCURRENCE }),
    newKey: () => ({ once: f.name() }),
  };
}

export function beginRequest(task: Task, fence: number, overrides: Partial<BeginAsk> = {}): BeginAsk {
  return {
    task,
    fence,
    round: 1,
    lock: "job" in task ? "job" : "task",
    attempts: 0,
    lockAtLeastForMs: 0,
    ...LIMITS,
    scheduledAt: null,
    schedule: "job" in task ? "0 * * * *" : null,
    timeZone: "job" in task ? "UTC" : null,
    ...CALLER_INFO,
    fingerprint: "",
    id: `call-${fence}`,
    held: false,
    ends: { running: true, busy: true },
    ...overrides,
  };
}

export function finishRequest(task: Task, fence: number, state: FinishAsk["state"]): FinishAsk {
  return {
    task,
    fence,
    round: 1,
    state,
    result: state === "succeeded" ? `"by ${fence}"` : null,
    remembered: true,
    error: state === "failed" ? `Error: "${fence}"` : null,
    ...LIMITS,
    ...CALLER_INFO,
  };
}

/** A command whose script is stopped, plus its setup. */
export interface StoppedCommand {
  readonly what: string;
  readonly before?: (commands: CronCommands, task: Task) => Promise<unknown>;
  readonly command: (commands: CronCommands, task: Task) => Promise<unknown>;
  /** The script to stop. Default: the command's first. */
  readonly script?: Script;
  /** Another occurrence prevents the task from starting. */
  readonly heldByOther?: boolean;
  /** The run is missing from the history because its start was lost. */
  readonly unlisted?: boolean;
}

const begin =
  (fence: number, overrides?: Partial<BeginAsk>): StoppedCommand["command"] =>
  (commands, task) =>
    commands.begin(beginRequest(task, fence, overrides), {});
const finish =
  (fence: number, state: FinishAsk["state"]): StoppedCommand["command"] =>
  (commands, task) =>
    commands.finish(finishRequest(task, fence, state), {});
const sequence =
  (...steps: readonly StoppedCommand["command"][]): StoppedCommand["command"] =>
  async (commands, task) => {
    for (const step of steps) await step(commands, task);
  };
const forOtherOccurrence =
  (step: StoppedCommand["command"]): StoppedCommand["command"] =>
  (commands, task) =>
    step(commands, "job" in task ? { ...task, occurrence: "other" } : task);

/** Cases that apply to both jobs and `once` keys. */
export const TASK_COMMANDS: readonly StoppedCommand[] = [
  { what: "starting the first attempt", command: begin(10) },
  {
    what: "starting an attempt after a failure",
    before: sequence(begin(10), finish(10, "failed")),
    command: begin(20),
  },
  { what: "starting an attempt after a crash", before: begin(10), command: begin(20) },
  {
    what: "a duplicate start after a success",
    before: sequence(begin(10), finish(10, "succeeded")),
    command: begin(20),
  },
  { what: "recording a success", before: begin(10), command: finish(10, "succeeded") },
  { what: "recording a failure", before: begin(10), command: finish(10, "failed") },
  { what: "recording an abandoned attempt", before: begin(10), command: finish(10, "abandoned") },
  { what: "recording a success after a lost start", command: finish(10, "succeeded"), unlisted: true },
  { what: "withdrawing a start", before: begin(10), command: finish(10, "withdrawn") },
  { what: "withdrawing a start that never arrived", command: finish(10, "withdrawn") },
  {
    what: "withdrawing a second attempt",
    before: sequence(begin(10), finish(10, "failed"), begin(20)),
    command: finish(20, "withdrawn"),
  },
  {
    what: "withdrawing a lost start after a crash",
    before: begin(10),
    command: finish(20, "withdrawn"),
  },
];

const MIN_HOLD_OPTIONS = { lockAtLeastForMs: 50_000, scheduledAt: Date.UTC(2026, 0, 1) };

/** Adds the job-only cases: holds, histories, and skipped deliveries. */
export const JOB_COMMANDS: readonly StoppedCommand[] = [
  ...TASK_COMMANDS,
  {
    what: "starting a run with lockAtLeastForMs",
    before: forOtherOccurrence(begin(5)),
    command: begin(10, MIN_HOLD_OPTIONS),
  },
  {
    what: "withdrawing a lockAtLeastForMs start",
    before: begin(10, MIN_HOLD_OPTIONS),
    command: finish(10, "withdrawn"),
  },
  { what: "a duplicate delivery during a run", before: begin(10), command: begin(0, { held: true }) },
  {
    what: "a delivery while another occurrence runs",
    before: forOtherOccurrence(begin(10)),
    command: begin(0),
  },
  {
    what: "a delivery after the last attempt",
    before: sequence(begin(10), finish(10, "failed")),
    command: begin(20, { attempts: 1 }),
  },
  {
    what: "a delivery after the last attempt crashed",
    before: begin(10),
    command: begin(20, { attempts: 1 }),
  },
  {
    what: "a delivery too soon after another occurrence",
    before: sequence(
      forOtherOccurrence(begin(10, MIN_HOLD_OPTIONS)),
      forOtherOccurrence(finish(10, "succeeded")),
    ),
    command: begin(20),
    heldByOther: true,
  },
];

const reopen: StoppedCommand["command"] = async (commands, task) =>
  "job" in task && commands.reopen?.({ ...task, force: true, id: "rerun" }, {});

export const REOPEN_COMMANDS: readonly StoppedCommand[] = [
  { what: "reopening a success", before: sequence(begin(10), finish(10, "succeeded")) },
  { what: "reopening a failure", before: sequence(begin(10), finish(10, "failed")) },
  // The attempt is past its deadline as soon as it starts.
  { what: "reopening a crashed attempt", before: begin(10, { lockAtMostForMs: 0 }) },
].map((given) => ({ ...given, command: reopen, script: reopenScript }));
