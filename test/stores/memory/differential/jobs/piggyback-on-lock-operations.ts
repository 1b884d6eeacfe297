import type { AcquireArguments } from "../../../../../packages/sdk/core/commands/acquire-arguments.ts";
import { mutex, UNQUEUED_TERMS } from "../../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { chooseLockName, taskLock } from "../../../../../packages/sdk/runs/commands/redis-key-names.ts";
import type { BeginAsk } from "../../../../../packages/sdk/runs/commands/task-commands.ts";
import {
  claimOf,
  type Delivery,
  formatRequest,
  type JobOperation,
  type RunOutcome,
  withLease,
} from "./operations.ts";

// `once` and job requests that piggyback on acquiring or releasing a lock.

export function acquireAndBegin(
  delivery: Delivery,
  ttlMs: number,
  awaitedAttempt: number,
  shareFailure: boolean,
): JobOperation {
  const { task, id, lockAtMostForMs, keepForMs, fingerprint } = delivery;
  const request = { task, id, lockAtMostForMs, keepForMs, fingerprint, awaitedAttempt, shareFailure };
  const terms = { ...UNQUEUED_TERMS, ttlMs };
  return {
    text: `${id} locks for ${ttlMs} ms and begins: ${formatRequest(request)}`,
    async run(state) {
      if (state.isUntrackedRetry(taskLock(task), id)) return;
      const reply = await state.send(({ once }) =>
        once.acquireAndBegin(request, mutex(taskLock(task)), claimOf(delivery), terms, "try", 0, {}),
      );
      if (typeof reply === "string" || reply.lock === "skipped" || reply.lock.status !== "granted") return;
      state.fences.set(id, reply.lock.fence);
      if (reply.work.state === "began") state.attempts.set(id, reply.work.attempt);
    },
  };
}

export function finishAndRelease(delivery: Delivery, outcome: RunOutcome): JobOperation {
  const { task, id, keepForMs } = delivery;
  const name = taskLock(task);
  return withLease(delivery, `finishes and releases: ${formatRequest(outcome)}`, async (state, fence) => {
    const attempt = state.attempts.get(id);
    if (attempt === undefined || state.isUntrackedRetry(name, id)) return;
    const request = { task, keepForMs, attempt, endedAt: state.sides.now, ...outcome };
    await state.send(({ once }) => once.finishAndRelease(request, { name, fence }, claimOf(delivery), {}));
  });
}

function acquireArgumentsFor(delivery: Delivery, name: string): AcquireArguments {
  return [mutex(name), claimOf(delivery), UNQUEUED_TERMS, "try", 0, {}];
}

export function withdrawStart(delivery: Delivery): JobOperation {
  const { task, id } = delivery;
  const acquireArgs = acquireArgumentsFor(delivery, taskLock(task));
  return {
    text: `${id} withdraws its start`,
    run: async (state) =>
      void (await state.send(({ once }) => once.withdrawStart({ task, id }, {}, acquireArgs).then(Boolean))),
  };
}

export function acquireAndBeginJob(
  delivery: Delivery,
  ttlMs: number,
  ends: BeginAsk["ends"],
  wouldQueue: boolean,
): JobOperation {
  const { id } = delivery;
  const name = chooseLockName(delivery.task, delivery.lock);
  const request = { ...delivery, ends, wouldQueue };
  const terms = { ...UNQUEUED_TERMS, ttlMs };
  return {
    text: `${id} arrives, locks for ${ttlMs} ms and begins: ${formatRequest(request)}`,
    async run(state) {
      if (state.isUntrackedRetry(name, id)) return;
      const reply = await state.send(async ({ combined: carried }) => {
        const { lock, work } = await carried.acquireAndBegin(
          request,
          mutex(name),
          claimOf(delivery),
          terms,
          "try",
          0,
          {},
        );
        // Only the server has a job list.
        const { isUnlisted, ...rest } = work;
        if (isUnlisted) await carried.listJob?.({ ...request, fence: 0, round: 1, held: false }, {});
        return { lock, answer: rest };
      });
      if (typeof reply === "string" || reply.lock === "skipped" || reply.lock.status !== "granted") return;
      state.fences.set(id, reply.lock.fence);
    },
  };
}

export function finishAndReleaseJob(delivery: Delivery, round: number, outcome: RunOutcome): JobOperation {
  const { task, id, lockAtMostForMs, keepForMs, host, metadata } = delivery;
  const name = chooseLockName(task, delivery.lock);
  const request = { task, round, lockAtMostForMs, keepForMs, host, metadata, ...outcome };
  return withLease(delivery, `finishes and releases: ${formatRequest(request)}`, async (state, fence) => {
    if (state.isUntrackedRetry(name, id)) return;
    await state.send(({ combined: carried }) =>
      carried.finishAndRelease({ ...request, fence }, { name, fence }, claimOf(delivery), {}),
    );
  });
}

export function withdrawJobStart(delivery: Delivery): JobOperation {
  const acquireArgs = acquireArgumentsFor(delivery, chooseLockName(delivery.task, delivery.lock));
  return {
    text: `${delivery.id} withdraws its start`,
    run: async (state) =>
      void (await state.send(({ combined }) =>
        combined.withdrawStart(delivery, {}, acquireArgs).then(Boolean),
      )),
  };
}
