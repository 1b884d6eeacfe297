import { expect } from "vitest";
import { createDatabase } from "../../../../packages/sdk/stores/memory/database/database.ts";
import { createStoreFromDatabase } from "../../../../packages/sdk/stores/memory/memory-store.ts";
import {
  type ComparedStore,
  NAMESPACE,
  type StorePair,
  withSubscriptions,
} from "../../memory/differential/memory-and-redis-stores.ts";
import { markerEvents } from "./node-to-workerd-binding.ts";
import { objectControls, objectStore, START_MS } from "./object-helpers.ts";
import type { Runtime } from "./workerd-process.ts";

let objectCount = 0;

/** Creates an empty memory store and a new object sharing one clock. `evicts` evicts the object between commands. */
export function createStorePair(runtime: Runtime, evicts: boolean): StorePair {
  const database = createDatabase();
  const now = () => pair.now;
  const pair: StorePair = {
    now: START_MS,
    memory: groupedByChannel(withSubscriptions(createStoreFromDatabase(database, now))),
    step: () => ({ database, namespace: NAMESPACE, now: pair.now }),
    server: groupedByChannel(objectSide(runtime, now, evicts)),
  };
  return pair;
}

/** Each channel has its own socket, so notifications are ordered only within a channel. */
function groupedByChannel(side: ComparedStore): ComparedStore {
  const channelOf = (notification: string) => notification.slice(0, notification.indexOf(" "));
  const byChannel = (a: string, b: string) => channelOf(a).localeCompare(channelOf(b));
  return { ...side, received: async () => (await side.received()).toSorted(byChannel) };
}

function objectSide(runtime: Runtime, now: () => number, evicts: boolean): ComparedStore {
  const prefix = `${++objectCount} `;
  const controls = objectControls(runtime, prefix + NAMESPACE, { now, evicts });
  const side = withSubscriptions(objectStore(runtime, { prefix, now, evicts }));
  const channels = new Set<string>();
  return {
    store: side.store,
    async listen(channel, isOpen) {
      await side.listen(channel, isOpen);
      if (isOpen) channels.add(channel);
      else channels.delete(channel);
      await controls.untilSockets(channels.size);
    },
    async received() {
      if (channels.size > 0) await waitForMarkers(channels.size, controls.mark);
      return side.received();
    },
  };
}

/** Waits for each socket's marker. Sockets preserve order, so all earlier messages have arrived by then. */
async function waitForMarkers(socketCount: number, sendMarkers: () => Promise<number>): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  let remaining = socketCount;
  const onMarker = () => --remaining === 0 && resolve();
  markerEvents.addEventListener("mark", onMarker);
  try {
    expect(await sendMarkers()).toBe(socketCount);
    await promise;
  } finally {
    markerEvents.removeEventListener("mark", onMarker);
  }
}
