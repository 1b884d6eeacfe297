import type { LockCommands } from "../../../../../packages/sdk/core/commands/lock-commands.ts";
import { lockCommands } from "../../../../../packages/sdk/core/commands/lock-scripts.ts";
import { combinedJobCommands } from "../../../../../packages/sdk/cron/commands/piggyback-on-lock-requests.ts";
import { storeCommands } from "../../../../../packages/sdk/cron/commands/store-commands.ts";
import {
  type OnceCommands,
  onceCommands,
} from "../../../../../packages/sdk/once/commands/piggyback-on-lock-requests.ts";
import type { CombinedJobCommands } from "../../../../../packages/sdk/runs/commands/piggyback-job-commands.ts";
import {
  jobKeys,
  jobListKeys,
  jobLockName,
  onceChannel,
  taskKeys,
  taskLock,
} from "../../../../../packages/sdk/runs/commands/redis-key-names.ts";
import type { CronCommands, Task } from "../../../../../packages/sdk/runs/commands/task-commands.ts";
import { lockNamesTable } from "../../../../../packages/sdk/stores/memory/database/lock-names-table.ts";
import { jobsTable } from "../../../../../packages/sdk/stores/memory/jobs/job-state.ts";
import { historiesTable } from "../../../../../packages/sdk/stores/memory/jobs/run-history.ts";
import { findTask } from "../../../../../packages/sdk/stores/memory/jobs/task-state.ts";
import { findHolder } from "../../../../../packages/sdk/stores/memory/lock/holders.ts";
import { findLock } from "../../../../../packages/sdk/stores/memory/lock/lock-state.ts";
import {
  comparableJobReply,
  comparableTasks,
  deleteOnServer,
  JOB_PAUSE_MS,
  SCHEDULE_GRACE_MS,
} from "../allowed-differences.ts";
import { assertSame, sendToBoth } from "../compare-stores.ts";
import { NAMESPACE, type StorePair } from "../memory-and-redis-stores.ts";

export const JOB = "report";

interface Commands {
  readonly cron: CronCommands;
  readonly combined: CombinedJobCommands;
  readonly once: OnceCommands;
  readonly locks: LockCommands;
}

/** State for one sequence of moves on a job's occurrences or on `once` keys. */
export class JobSequenceState {
  readonly sides: StorePair;
  readonly tasks: readonly Task[];
  /** The fencing token of each delivery that got its lock. */
  readonly fences = new Map<string, number>();
  /** The attempt number each `once` call started when it acquired its lock. */
  readonly attempts = new Map<string, number>();

  constructor(sides: StorePair, tasks: readonly Task[]) {
    this.sides = sides;
    this.tasks = tasks;
  }

  async listen(): Promise<void> {
    for (const side of [this.sides.memory, this.sides.server])
      for (const task of this.tasks) await side.listen(onceChannel(taskLock(task)), true);
  }

  /** Sends a request to both stores and compares replies, notifications, tasks, and history. */
  async send<T>(request: (commands: Commands) => Promise<T>): Promise<T | string> {
    const { sides } = this;
    const [memory, server] = await sendToBoth(sides, ({ store }) =>
      request({
        cron: storeCommands(store, NAMESPACE),
        combined: combinedJobCommands(store, NAMESPACE, undefined),
        once: onceCommands(store, NAMESPACE, undefined),
        locks: lockCommands(store, NAMESPACE, undefined),
      }),
    );
    assertSame("the replies", comparableJobReply(memory), comparableJobReply(server));
    assertSame("the notifications", await sides.memory.received(), await sides.server.received());
    await this.advanceTime(JOB_PAUSE_MS);
    return memory;
  }

  async advanceTime(ms: number): Promise<void> {
    const { sides, tasks } = this;
    sides.now += ms;
    const { until = 0 } = jobsTable(sides.step()).get(JOB)?.schedule ?? {};
    if (until <= sides.now) sides.now = Math.max(sides.now, until + SCHEDULE_GRACE_MS);
    this.#deleteExpiredOnServer();

    const lookups = await sendToBoth(sides, ({ store }) =>
      storeCommands(store, NAMESPACE).look({ tasks, results: true, details: true }, {}),
    );
    assertSame("the tasks", comparableTasks(lookups[0], tasks), comparableTasks(lookups[1], tasks));
    if (tasks.some((task) => "once" in task)) return;
    const history = await sendToBoth(sides, ({ store }) =>
      storeCommands(store, NAMESPACE).history({ job: JOB, limit: 3 }, {}),
    );
    assertSame("the history", comparableJobReply(history[0]), comparableJobReply(history[1]));
  }

  /** Whether a lease has ended and its lock, though still in use, no longer tracks it. See `allowed-differences.ts`. */
  isUntrackedRetry(name: string, id: string): boolean {
    const lock = findLock(this.sides.step(), name);
    return lock !== undefined && this.fences.has(id) && !findHolder(lock, id) && !lock.outcomes.has(id);
  }

  /** Times when the memory store's data expires or changes state. */
  deadlines(): number[] {
    const step = this.sides.step();
    const job = jobsTable(step).get(JOB);
    const tasks = this.tasks.flatMap((task) => findTask(step, task) ?? []);
    const jobDeadlines = [
      job?.start?.until,
      job?.arrival?.until,
      job?.keptUntil,
      historiesTable(step).get(JOB)?.keptUntil,
    ];
    return [
      ...tasks.flatMap(({ deadline, keptUntil }) => [deadline, keptUntil]),
      ...jobDeadlines.map((time = 0) => time),
    ];
  }

  #deleteExpiredOnServer(): void {
    const step = this.sides.step();
    const [record = "", ...history] = jobKeys(NAMESPACE, JOB);
    const locks = [jobLockName(JOB), ...this.tasks.map(taskLock)];
    deleteOnServer(this.sides, [
      ...this.tasks.flatMap((task) => (findTask(step, task) ? [] : taskKeys(NAMESPACE, task).slice(0, 1))),
      ...locks.flatMap((name) => (lockNamesTable(step).get(name) ? [] : `${NAMESPACE}:{${name}}`)),
      ...(jobsTable(step).get(JOB) ? [] : [record, ...jobListKeys(NAMESPACE)]),
      ...(historiesTable(step).get(JOB) ? [] : history),
    ]);
  }
}
