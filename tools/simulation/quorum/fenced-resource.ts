import type { HistoryEvent } from "../../../packages/dev/testing/history/index.ts";
import type { Machine, Random, VirtualTime } from "../../../packages/dev/testing/simulation/index.ts";
import type { ClientRecorder } from "../history-recorder.ts";

const MAX_DELAY_MS = 5000;
const MAX_WRITES = 3;

/** The protected resource. It rejects writes whose fencing token is lower than one it has seen. */
export function createResource(time: VirtualTime, holdMs: number, write: (event: HistoryEvent) => void) {
  const highestFences = new Map<string, number>();

  function receiveWrite(op: string, name: string, fence: number): void {
    const accepted = fence >= (highestFences.get(name) ?? 0);
    if (accepted) highestFences.set(name, fence);
    write({ type: "effect", at: time.nowMs, op, name, fence, accepted });
  }

  return {
    /** Makes this client's lock holders write to the resource, with network delay. */
    wrapRecorder({ clock }: Machine, record: ClientRecorder, random: Random): ClientRecorder {
      const activeHolders = new Set<string>();
      const send = (op: string, names: readonly string[], fence: number) => {
        const delays = names.map(() => random.magnitude(1, MAX_DELAY_MS));
        // Don't check the lease first, because the client could pause between the check and the write anyway.
        if (!activeHolders.has(op)) return;
        for (const [i, name] of names.entries())
          time.at(time.nowMs + (delays[i] ?? 0), () => receiveWrite(op, name, fence));
      };
      return {
        ...record,
        granted(op, lease) {
          record.granted(op, lease);
          activeHolders.add(op);
          const { names = [lease.name], fence } = lease;
          send(op, names, fence);
          for (let i = 1; i < MAX_WRITES; i++)
            clock.setTimeout(() => send(op, names, fence), holdMs * random.magnitude(0.1, 5));
        },
        note(event) {
          if (event.type === "releasing") activeHolders.delete(event.op);
          record.note(event);
        },
      };
    },
  };
}
