import { mutex, UNQUEUED_TERMS } from "../../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { chooseLockName } from "../../../../../packages/sdk/runs/commands/redis-key-names.ts";
import type { BeginAsk, FinishAsk, Task } from "../../../../../packages/sdk/runs/commands/task-commands.ts";
import type { Operation } from "../compare-stores.ts";
import { JOB, type JobSequenceState } from "./operation-sequence-state.ts";

export type JobOperation = Operation<JobSequenceState>;

/** The fields shared by all requests in one `cron.run` or `once` call. */
export type Delivery = Omit<BeginAsk, "fence" | "round" | "held" | "ends">;

export type RunOutcome = Pick<FinishAsk, "state" | "result" | "resultTypes" | "remembered" | "error"> &
  Partial<Pick<FinishAsk, "keepForMs">>;

export function claimOf({ id }: Delivery) {
  return { attempt: id, owner: `owner-of-${id}` };
}

export function acquire(delivery: Delivery, ttlMs: number): JobOperation {
  const name = chooseLockName(delivery.task, delivery.lock);
  return {
    text: `${delivery.id} tries to lock ${name} for ${ttlMs} ms`,
    async run(state) {
      // The lock sequences already cover retried acquires.
      if (state.fences.has(delivery.id)) return;
      const reply = await state.send(({ locks }) =>
        locks.acquire(mutex(name), claimOf(delivery), { ...UNQUEUED_TERMS, ttlMs }, "try", 0, {}),
      );
      if (typeof reply === "object" && reply.status === "granted") state.fences.set(delivery.id, reply.fence);
    },
  };
}

/** A request that's only sent if the delivery acquired a lease, which may have since ended. */
export function withLease(
  delivery: Delivery,
  text: string,
  send: (state: JobSequenceState, fence: number) => Promise<unknown>,
): JobOperation {
  return {
    text: `${delivery.id} ${text}`,
    async run(state) {
      const fence = state.fences.get(delivery.id);
      if (fence) await send(state, fence);
    },
  };
}

export function release(delivery: Delivery): JobOperation {
  const name = chooseLockName(delivery.task, delivery.lock);
  return withLease(delivery, "releases its lock", (state, fence) =>
    state.send(async ({ locks }) => void (await locks.release([{ name, fence }], claimOf(delivery), {}))),
  );
}

export function begin(delivery: Delivery, round: number, ends: BeginAsk["ends"]): JobOperation {
  return withLease(
    delivery,
    `begins round ${round}: ${formatRequest({ ...delivery, ends })}`,
    (state, fence) =>
      state.send(({ cron }) => cron.begin({ ...delivery, fence, round, held: false, ends }, {})),
  );
}

export function beginWithoutLease(delivery: Delivery, held: boolean, ends: BeginAsk["ends"]): JobOperation {
  return {
    text: `${delivery.id} asks without a lease: ${formatRequest({ ...delivery, held, ends })}`,
    run: async (state) =>
      void (await state.send(({ cron }) => cron.begin({ ...delivery, fence: 0, round: 1, held, ends }, {}))),
  };
}

export function finish(delivery: Delivery, round: number, outcome: RunOutcome): JobOperation {
  const { task, lockAtMostForMs, keepForMs, host, metadata } = delivery;
  const request = { task, round, lockAtMostForMs, keepForMs, host, metadata, ...outcome };
  return withLease(delivery, `finishes: ${formatRequest(request)}`, (state, fence) =>
    state.send(({ cron }) => cron.finish({ ...request, fence }, {})),
  );
}

/** Reopens an occurrence or deletes a `once` key. */
export function reset(task: Task, force: boolean): JobOperation {
  // Using only two IDs produces duplicate requests.
  const id = force ? "one-call" : "another-call";
  return {
    text:
      "once" in task ? `${id} forgets ${task.once}` : `reopen ${task.occurrence}${force ? " by force" : ""}`,
    run: async (state) =>
      void (await state.send(async ({ cron }) =>
        "once" in task ? cron.forget?.({ ...task, id }, {}) : cron.reopen?.({ ...task, force }, {}),
      )),
  };
}

/** Deletes only this delivery's result. */
export function forgetResultOf(delivery: Delivery): JobOperation {
  const { task, id } = delivery;
  return withLease(delivery, "has its result forgotten", (state, fence) =>
    state.send(async ({ cron }) => "once" in task && cron.forget?.({ ...task, id, fence }, {})),
  );
}

export const removeJob: JobOperation = {
  text: "remove the job",
  run: async (state) => void (await state.send(async ({ cron }) => cron.removeJob?.({ job: JOB }, {}))),
};

export function listJobs(prefix: string, limit: number): JobOperation {
  return {
    text: `list the jobs that begin with "${prefix}", with ${limit} runs`,
    run: async (state) =>
      void (await state.send(({ cron }) => cron.jobs({ prefix, cursor: "0", limit }, {}))),
  };
}

export function readHistory(limit: number): JobOperation {
  return {
    text: `read ${limit} runs`,
    run: async (state) => void (await state.send(({ cron }) => cron.history({ job: JOB, limit }, {}))),
  };
}

export function advanceTime(ms: number): JobOperation {
  return { text: `${ms} ms pass`, run: (state) => state.advanceTime(ms) };
}

export function formatRequest(request: object): string {
  return JSON.stringify(request, (name, value) => (value && name !== "id" ? value : undefined)).replaceAll(
    '"',
    "",
  );
}
