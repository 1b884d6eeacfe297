import { bootValkey, type ValkeyConnection } from "../../../../packages/dev/testing/simulation/valkey.ts";
import type { Reply, Store } from "../../../../packages/sdk/core/index.ts";
import { createDatabase, type Step } from "../../../../packages/sdk/stores/memory/database/database.ts";
import { storeOver } from "../../../../packages/sdk/stores/memory/memory-store.ts";

export const NAMESPACE = "judged";
const START_MS = Date.UTC(2030, 0, 1);

/** One of the two stores being compared. */
export interface Side {
  readonly store: Store;
  /** Opens or closes a channel's stream. `channel` excludes the namespace. */
  listen(channel: string, isOpen: boolean): Promise<void>;
  /** Returns what open streams have received since the last call. */
  received(): Promise<string[]>;
}

/** An empty memory store and an empty server sharing one clock. */
export interface Sides {
  /** Milliseconds since the epoch. Only the test changes it. */
  now: number;
  readonly memory: Side;
  /** The memory store's state. Tests read it to pick useful moves but never modify it. */
  step(): Step;
  readonly server: Side;
  /** Sends a raw Redis command. Absent if the server isn't Redis and runs the memory store's code instead. */
  readonly call?: ValkeyConnection["call"];
}

export type RedisSides = Required<Sides>;

/** Starts Valkey in-process. The returned function clears its data and resets its clock. */
export async function startSides(): Promise<() => RedisSides> {
  let current: Pick<Sides, "now"> = { now: START_MS };
  const valkey = await bootValkey(() => current.now);
  const commands = valkey.connect();
  const stream = valkey.connect();
  return () => {
    commands.call("FLUSHALL");
    stream.pushed();
    stream.call("RESET");
    const database = createDatabase();
    const sides: RedisSides = {
      now: START_MS,
      memory: subscribingSide(storeOver(database, () => sides.now)),
      step: () => ({ database, namespace: NAMESPACE, now: sides.now }),
      server: serverSide(commands, stream),
      call: commands.call,
    };
    current = sides;
    return sides;
  };
}

export function subscribingSide(store: Store): Side {
  const streams = new Map<string, AbortController>();
  const messages: string[] = [];
  return {
    store,
    async listen(channel, isOpen) {
      streams.get(channel)?.abort();
      if (!isOpen) return;
      const stream = new AbortController();
      streams.set(channel, stream);
      const onMessage = (message: string) => messages.push(`${channel} ${message}`);
      await store.subscribe?.(`${NAMESPACE}:${channel}`, onMessage, stream.signal);
    },
    received: async () => messages.splice(0),
  };
}

function serverSide(commands: ValkeyConnection, stream: ValkeyConnection): Side {
  return {
    store: {
      async run(script, keys, args) {
        let reply = commands.call("EVALSHA", script.digest, String(keys.length), ...keys, ...args);
        if (reply instanceof Error && reply.message.startsWith("NOSCRIPT"))
          reply = commands.call("EVAL", script.source, String(keys.length), ...keys, ...args);
        if (reply instanceof Error) throw reply;
        return reply as Reply;
      },
    },
    async listen(channel, isOpen) {
      stream.call(isOpen ? "SUBSCRIBE" : "UNSUBSCRIBE", `${NAMESPACE}:${channel}`);
    },
    received: async () =>
      (stream.pushed() as string[][]).map(
        ([, channel = "", text]) => `${channel.slice(NAMESPACE.length + 1)} ${text}`,
      ),
  };
}
