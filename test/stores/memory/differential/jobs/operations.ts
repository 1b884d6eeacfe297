import { mutex, UNQUEUED } from "../../../../../packages/sdk/core/commands/target.ts";
import { chooseLockName } from "../../../../../packages/sdk/runs/commands/keys.ts";
import type { BeginAsk, FinishAsk, Task } from "../../../../../packages/sdk/runs/commands/task-commands.ts";
import type { Move } from "../compare.ts";
import { JOB, type JobTrial } from "./sequence-state.ts";

export type JobMove = Move<JobTrial>;

/** The fields shared by all requests in one `cron.run` or `once` call. */
export type Delivery = Omit<BeginAsk, "fence" | "round" | "held" | "ends">;

export type Ending = Pick<FinishAsk, "state" | "result" | "resultTypes" | "remembered" | "error"> &
  Partial<Pick<FinishAsk, "keepForMs">>;

export function claimOf({ id }: Delivery) {
  return { attempt: id, owner: `owner-of-${id}` };
}

export function acquire(delivery: Delivery, ttlMs: number): JobMove {
  const name = chooseLockName(delivery.task, delivery.lock);
  return {
    text: `${delivery.id} tries to lock ${name} for ${ttlMs} ms`,
    async play(trial) {
      // The lock sequences already cover retried acquires.
      if (trial.fences.has(delivery.id)) return;
      const reply = await trial.send(({ locks }) =>
        locks.acquire(mutex(name), claimOf(delivery), { ...UNQUEUED, ttlMs }, "try", 0, {}),
      );
      if (typeof reply === "object" && reply.status === "granted") trial.fences.set(delivery.id, reply.fence);
    },
  };
}

/** A request that's only sent if the delivery acquired a lease, which may have since ended. */
export function withLease(
  delivery: Delivery,
  text: string,
  send: (trial: JobTrial, fence: number) => Promise<unknown>,
): JobMove {
  return {
    text: `${delivery.id} ${text}`,
    async play(trial) {
      const fence = trial.fences.get(delivery.id);
      if (fence) await send(trial, fence);
    },
  };
}

export function release(delivery: Delivery): JobMove {
  const name = chooseLockName(delivery.task, delivery.lock);
  return withLease(delivery, "releases its lock", (trial, fence) =>
    trial.send(async ({ locks }) => void (await locks.release([{ name, fence }], claimOf(delivery), {}))),
  );
}

export function begin(delivery: Delivery, round: number, ends: BeginAsk["ends"]): JobMove {
  return withLease(delivery, `begins round ${round}: ${describe({ ...delivery, ends })}`, (trial, fence) =>
    trial.send(({ cron }) => cron.begin({ ...delivery, fence, round, held: false, ends }, {})),
  );
}

export function askWithoutLease(delivery: Delivery, held: boolean, ends: BeginAsk["ends"]): JobMove {
  return {
    text: `${delivery.id} asks without a lease: ${describe({ ...delivery, held, ends })}`,
    play: async (trial) =>
      void (await trial.send(({ cron }) => cron.begin({ ...delivery, fence: 0, round: 1, held, ends }, {}))),
  };
}

export function finish(delivery: Delivery, round: number, ending: Ending): JobMove {
  const { task, lockAtMostForMs, keepForMs, host, metadata } = delivery;
  const ask = { task, round, lockAtMostForMs, keepForMs, host, metadata, ...ending };
  return withLease(delivery, `finishes: ${describe(ask)}`, (trial, fence) =>
    trial.send(({ cron }) => cron.finish({ ...ask, fence }, {})),
  );
}

/** Reopens an occurrence or deletes a `once` key. */
export function reset(task: Task, force: boolean): JobMove {
  // Using only two IDs produces duplicate requests.
  const id = force ? "one-call" : "another-call";
  return {
    text:
      "once" in task ? `${id} forgets ${task.once}` : `reopen ${task.occurrence}${force ? " by force" : ""}`,
    play: async (trial) =>
      void (await trial.send(async ({ cron }) =>
        "once" in task ? cron.forget?.({ ...task, id }, {}) : cron.reopen?.({ ...task, force }, {}),
      )),
  };
}

/** Deletes only this delivery's result. */
export function forgetResultOf(delivery: Delivery): JobMove {
  const { task, id } = delivery;
  return withLease(delivery, "has its result forgotten", (trial, fence) =>
    trial.send(async ({ cron }) => "once" in task && cron.forget?.({ ...task, id, fence }, {})),
  );
}

export const removeJob: JobMove = {
  text: "remove the job",
  play: async (trial) => void (await trial.send(async ({ cron }) => cron.removeJob?.({ job: JOB }, {}))),
};

export function listJobs(prefix: string, limit: number): JobMove {
  return {
    text: `list the jobs that begin with "${prefix}", with ${limit} runs`,
    play: async (trial) =>
      void (await trial.send(({ cron }) => cron.jobs({ prefix, cursor: "0", limit }, {}))),
  };
}

export function readHistory(limit: number): JobMove {
  return {
    text: `read ${limit} runs`,
    play: async (trial) => void (await trial.send(({ cron }) => cron.history({ job: JOB, limit }, {}))),
  };
}

export function passTime(ms: number): JobMove {
  return { text: `${ms} ms pass`, play: (trial) => trial.passTime(ms) };
}

export function describe(ask: object): string {
  return JSON.stringify(ask, (name, value) => (value && name !== "id" ? value : undefined)).replaceAll(
    '"',
    "",
  );
}
