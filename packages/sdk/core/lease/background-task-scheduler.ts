import type { Clock } from "../clock.ts";
import type { SlotOf } from "../commands/cluster-slots.ts";
import type { RunInAsyncContext } from "../request-scope.ts";
import { RequestBatcher, type Task } from "./request-batcher.ts";

export interface BackgroundTaskScheduler {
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
export function createTaskScheduler(
  clock: Clock,
  inSharedContext: RunInAsyncContext,
  clusterSlotOf: SlotOf = () => 0,
): BackgroundTaskScheduler {
  const batcherBySlots = new Map<string, RequestBatcher>();
  const batcherByTask = new WeakMap<Task, RequestBatcher>();

  function getBatcher({ names }: Task): RequestBatcher {
    const clusterSlotsKey = [...new Set(names.map(clusterSlotOf))].join();
    const batcher =
      batcherBySlots.get(clusterSlotsKey) ??
      new RequestBatcher(
        clock,
        inSharedContext,
        () => batcherBySlots.get(clusterSlotsKey) === batcher && batcherBySlots.delete(clusterSlotsKey),
      );
    batcherBySlots.set(clusterSlotsKey, batcher);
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
