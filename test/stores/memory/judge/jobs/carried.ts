import { mutex, UNQUEUED } from "../../../../../packages/sdk/core/commands/target.ts";
import { taskLock } from "../../../../../packages/sdk/runs/commands/keys.ts";
import { claimOf, type Delivery, describe, type Ending, type JobMove, withLease } from "./moves.ts";

// The requests of `once` that travel with the grant and the release of its lock.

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
