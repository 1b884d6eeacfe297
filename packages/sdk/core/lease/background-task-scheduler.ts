import type { Clock } from "../clock.ts";
import type { SlotOf } from "../commands/cluster-slots.ts";
import type { RunInAsyncContext } from "../request-scope.ts";
import { RequestBatcher, type Task } from "./request-batcher.ts";

export interface Scheduler {
  add(task: Task): void;
  delete(task: Task): void;
  /** Call whenever the store responds, to resume tasks that are waiting out an outage. */
  answered(): void;
}

/**
 * Sends a client's renewals or cleanups. Each cluster slot gets its own `RequestBatcher`, because slots may be on
 * different servers and an unresponsive server must not delay the others.
 *
 * A request for a single task runs in that task's async context. Everything else runs in the `inSharedContext` context.
 */
export function createScheduler(
  clock: Clock,
  inSharedContext: RunInAsyncContext,
  slotOf: SlotOf = () => 0,
): Scheduler {
  const batcherBySlots = new Map<string, RequestBatcher>();
  const batcherByTask = new WeakMap<Task, RequestBatcher>();

  function getBatcher({ names }: Task): RequestBatcher {
    const slotsKey = [...new Set(names.map(slotOf))].join();
    const batcher =
      batcherBySlots.get(slotsKey) ??
      new RequestBatcher(
        clock,
        inSharedContext,
        () => batcherBySlots.get(slotsKey) === batcher && batcherBySlots.delete(slotsKey),
      );
    batcherBySlots.set(slotsKey, batcher);
    return batcher;
  }

  return {
    add(task) {
      const batcher = getBatcher(task);
      batcherByTask.set(task, batcher);
      batcher.add(task);
    },
    delete: (task) => batcherByTask.get(task)?.delete(task),
    answered() {
      for (const batcher of batcherBySlots.values()) batcher.resume();
    },
  };
}
