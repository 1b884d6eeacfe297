import { mutex, UNQUEUED_TERMS } from "../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { lockCommands } from "../../../../packages/sdk/core/commands/lock-scripts.ts";
import type { Store } from "../../../../packages/sdk/core/index.ts";
import { storeCommands } from "../../../../packages/sdk/cron/commands/store-commands.ts";
import { onceCommands } from "../../../../packages/sdk/once/commands/piggyback-on-lock-requests.ts";
import { createOnce } from "../../../../packages/sdk/once/index.ts";
import { jobLockName, taskLock } from "../../../../packages/sdk/runs/commands/redis-key-names.ts";

const HOUR_MS = 3_600_000;
const TERMS = { ...UNQUEUED_TERMS, ttlMs: HOUR_MS };
const DURATIONS = { lockAtMostForMs: HOUR_MS, keepForMs: 24 * HOUR_MS };
const UNSCHEDULED = { scheduledAt: null, schedule: null, timeZone: null, host: null, metadata: null };

/** Zero-pads the number so adding entries doesn't change a list's first page. */
export const seedId = (number: number) => `filled-${String(number).padStart(5, "0")}`;

/** Starts a `once` call and a job run for each number. Each holds a lock and never finishes. */
export async function fill(store: Store, namespace: string, from: number, to: number): Promise<void> {
  const locks = lockCommands(store, namespace, undefined);
  const once = onceCommands(store, namespace, undefined);
  const cron = storeCommands(store, namespace);
  for (let number = from; number < to; number++) {
    const id = seedId(number);
    const claim = { attempt: id, owner: id };
    const task = { once: id };
    const request = { task, id, ...DURATIONS, fingerprint: "", awaitedAttempt: 0, shareFailure: false };
    await once.acquireAndBegin(request, mutex(taskLock(task)), claim, TERMS, "try", 0, {});

    const grant = await locks.acquire(mutex(jobLockName(id)), claim, TERMS, "try", 0, {});
    if (grant.status !== "granted") throw new Error(`the lock of ${id} is ${grant.status}`);
    await cron.begin(
      {
        task: { job: id, occurrence: "first" },
        id,
        fence: grant.fence,
        round: 1,
        lock: "job",
        attempts: 1,
        ...DURATIONS,
        lockAtLeastForMs: 0,
        ...UNSCHEDULED,
        fingerprint: "",
        held: false,
        ends: { running: false, busy: false },
      },
      {},
    );
  }
}

/** Completes a `once` call for each number. */
export async function fillFinished(store: Store, namespace: string, from: number, to: number): Promise<void> {
  const once = createOnce({ store, namespace, waitUntil() {} });
  for (let number = from; number < to; number++) await once(seedId(number), () => number);
}
