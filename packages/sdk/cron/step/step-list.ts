import { hasOneSlot } from "../../core/commands/cluster-slots.ts";
import { isCommandStore } from "../../core/commands/store-without-lua.ts";
import type { KeyList } from "../../once/commands/read-listed-keys.ts";
import { stepListKey } from "../../runs/commands/redis-key-names.ts";
import type { Run } from "../job/handle-delivery.ts";
import type { StepScope } from "../job/step-scope.ts";

// The request that starts or replays a step also adds its name to the occurrence's list, so that a rerun can read the
// finished steps in pages. Listing a step when it finishes would leave out those that an earlier version finished.

/** Never change this: a retry after an upgrade would repeat its finished steps. */
export function stepKey({ job, occurrence }: Run, name: string): string {
  return `${job}:${occurrence}:${name}`;
}

/** Colons can give two jobs' steps the same key, but not with the same lengths. */
export function stepFingerprint({ job, occurrence }: Run): string {
  return `${job.length} ${occurrence.length}`;
}

/** Returns `undefined` unless one script can reach the list, a step's record, and its lock. */
export function findStepList({ context: { database } }: StepScope, run: Run): KeyList | undefined {
  if (!database || isCommandStore(database.store) || !hasOneSlot(database.store)) return undefined;
  const namespace = database.namespace.current();
  return {
    store: database.store,
    namespace,
    listKey: stepListKey(namespace, run.job, run.occurrence),
    fingerprint: stepFingerprint(run),
    toOnceKey: (name) => stepKey(run, name),
  };
}
