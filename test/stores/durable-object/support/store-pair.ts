import { expect } from "vitest";
import { createDatabase } from "../../../../packages/sdk/stores/memory/database/database.ts";
import { storeOver } from "../../../../packages/sdk/stores/memory/memory-store.ts";
import { NAMESPACE, type Side, type Sides, subscribingSide } from "../../memory/differential/store-pair.ts";
import { marks } from "./binding.ts";
import { objectStore, START_MS, watch } from "./object.ts";
import type { Runtime } from "./runtime.ts";

let objects = 0;

/** Creates an empty memory store and a new object sharing one clock. `evicts` evicts the object between commands. */
export function emptySides(runtime: Runtime, evicts: boolean): Sides {
  const database = createDatabase();
  const now = () => sides.now;
  const sides: Sides = {
    now: START_MS,
    memory: subscribingSide(storeOver(database, now)),
    step: () => ({ database, namespace: NAMESPACE, now: sides.now }),
    server: objectSide(runtime, now, evicts),
  };
  return sides;
}

function objectSide(runtime: Runtime, now: () => number, evicts: boolean): Side {
  const prefix = `${++objects} `;
  const watched = watch(runtime, prefix + NAMESPACE, { now, evicts });
  const side = subscribingSide(objectStore(runtime, { prefix, now, evicts }));
  const channels = new Set<string>();
  return {
    store: side.store,
    async listen(channel, isOpen) {
      await side.listen(channel, isOpen);
      if (isOpen) channels.add(channel);
      else channels.delete(channel);
      await watched.untilSockets(channels.size);
    },
    async received() {
      if (channels.size > 0) await untilMarked(channels.size, watched.mark);
      return side.received();
    },
  };
}

/** Waits for each socket's marker. Sockets preserve order, so all earlier messages have arrived by then. */
async function untilMarked(sockets: number, mark: () => Promise<number>): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  let missing = sockets;
  const count = () => --missing === 0 && resolve();
  marks.addEventListener("mark", count);
  try {
    expect(await mark()).toBe(sockets);
    await promise;
  } finally {
    marks.removeEventListener("mark", count);
  }
}
