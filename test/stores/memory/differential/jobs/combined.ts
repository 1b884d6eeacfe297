import { mutex, UNQUEUED } from "../../../../../packages/sdk/core/commands/target.ts";
import { chooseLockName, taskLock } from "../../../../../packages/sdk/runs/commands/keys.ts";
import type { BeginAsk } from "../../../../../packages/sdk/runs/commands/task-commands.ts";
import { claimOf, type Delivery, describe, type Ending, type JobMove, withLease } from "./operations.ts";

// `once` and job requests that piggyback on acquiring or releasing a lock.

export function acquireAndBegin(
  delivery: Delivery,
  ttlMs: number,
  awaitedAttempt: number,
  shareFailure: boolean,
): JobMove {
  const { task, id, lockAtMostForMs, keepForMs, fingerprint } = delivery;
  const ask = { task, id, lockAtMostForMs, keepForMs, fingerprint, awaitedAttempt, shareFailure };
  const terms = { ...UNQUEUED, ttlMs };
  return {
    text: `${id} locks for ${ttlMs} ms and begins: ${describe(ask)}`,
    async play(trial) {
      if (trial.isTooLate(taskLock(task), id)) return;
      const reply = await trial.send(({ once }) =>
        once.acquireAndBegin(ask, mutex(taskLock(task)), claimOf(delivery), terms, "try", 0, {}),
      );
      if (typeof reply === "string" || reply.lock === "skipped" || reply.lock.status !== "granted") return;
      trial.fences.set(id, reply.lock.fence);
      if (reply.work.state === "began") trial.attempts.set(id, reply.work.attempt);
    },
  };
}

export function finishAndRelease(delivery: Delivery, ending: Ending): JobMove {
  const { task, id, keepForMs } = delivery;
  const name = taskLock(task);
  return withLease(delivery, `finishes and releases: ${describe(ending)}`, async (trial, fence) => {
    const attempt = trial.attempts.get(id);
    if (attempt === undefined || trial.isTooLate(name, id)) return;
    const ask = { task, keepForMs, attempt, endedAt: trial.sides.now, ...ending };
    await trial.send(({ once }) => once.finishAndRelease(ask, { name, fence }, claimOf(delivery), {}));
  });
}

export function withdrawStart({ task, id }: Delivery): JobMove {
  return {
    text: `${id} withdraws its start`,
    play: async (trial) =>
      void (await trial.send(async ({ once }) => void (await once.withdrawStart({ task, id }, {})))),
  };
}

export function acquireAndBeginJob(
  delivery: Delivery,
  ttlMs: number,
  ends: BeginAsk["ends"],
  wouldQueue: boolean,
): JobMove {
  const { id } = delivery;
  const name = chooseLockName(delivery.task, delivery.lock);
  const ask = { ...delivery, ends, wouldQueue };
  const terms = { ...UNQUEUED, ttlMs };
  return {
    text: `${id} arrives, locks for ${ttlMs} ms and begins: ${describe(ask)}`,
    async play(trial) {
      if (trial.isTooLate(name, id)) return;
      const reply = await trial.send(async ({ carried }) => {
        const { lock, work } = await carried.acquireAndBegin(
          ask,
          mutex(name),
          claimOf(delivery),
          terms,
          "try",
          0,
          {},
        );
        // Only the server has a job list.
        const { isUnlisted, ...answer } = work;
        if (isUnlisted) await carried.listJob?.({ ...ask, fence: 0, round: 1, held: false }, {});
        return { lock, answer };
      });
      if (typeof reply === "string" || reply.lock === "skipped" || reply.lock.status !== "granted") return;
      trial.fences.set(id, reply.lock.fence);
    },
  };
}

export function finishAndReleaseJob(delivery: Delivery, round: number, ending: Ending): JobMove {
  const { task, id, lockAtMostForMs, keepForMs, host, metadata } = delivery;
  const name = chooseLockName(task, delivery.lock);
  const ask = { task, round, lockAtMostForMs, keepForMs, host, metadata, ...ending };
  return withLease(delivery, `finishes and releases: ${describe(ask)}`, async (trial, fence) => {
    if (trial.isTooLate(name, id)) return;
    await trial.send(({ carried }) =>
      carried.finishAndRelease({ ...ask, fence }, { name, fence }, claimOf(delivery), {}),
    );
  });
}

export function withdrawJobStart(delivery: Delivery): JobMove {
  return {
    text: `${delivery.id} withdraws its start`,
    play: async (trial) =>
      void (await trial.send(async ({ carried }) => void (await carried.withdrawStart(delivery, {})))),
  };
}
