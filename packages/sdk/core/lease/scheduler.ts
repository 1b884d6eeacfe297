import type { Clock } from "../clock.ts";
import type { SlotOf } from "../commands/slots.ts";
import type { InContext } from "../request-scope.ts";
import { Lane, type Task } from "./request-batcher.ts";

export interface Scheduler {
  add(task: Task): void;
  delete(task: Task): void;
  /** Call whenever the store responds, to resume tasks that are waiting out an outage. */
  answered(): void;
}

/**
 * Sends a client's renewals or cleanups. Each cluster slot gets its own `Lane`, because slots may be on different
 * servers and an unresponsive server must not delay the others.
 *
 * A request for a single task runs in that task's async context. Everything else runs in the `shared` context.
 */
export function createScheduler(clock: Clock, shared: InContext, slotOf: SlotOf = () => 0): Scheduler {
  const lanes = new Map<string, Lane>();
  const laneOfTask = new WeakMap<Task, Lane>();

  function findLane({ names }: Task): Lane {
    const slots = [...new Set(names.map(slotOf))].join();
    const lane =
      lanes.get(slots) ?? new Lane(clock, shared, () => lanes.get(slots) === lane && lanes.delete(slots));
    lanes.set(slots, lane);
    return lane;
  }

  return {
    add(task) {
      const lane = findLane(task);
      laneOfTask.set(task, lane);
      lane.add(task);
    },
    delete: (task) => laneOfTask.get(task)?.delete(task),
    answered() {
      for (const lane of lanes.values()) lane.resume();
    },
  };
}
