import {
  bootValkey,
  type ValkeyConnection,
} from "../../../../packages/dev/testing/simulation/in-process-valkey.ts";
import type { Reply, Store } from "../../../../packages/sdk/core/index.ts";
import {
  type CommandContext,
  createDatabase,
} from "../../../../packages/sdk/stores/memory/database/database.ts";
import { createStoreFromDatabase } from "../../../../packages/sdk/stores/memory/memory-store.ts";

export const NAMESPACE = "judged";
const START_MS = Date.UTC(2030, 0, 1);

/** One of the two stores being compared. */
export interface ComparedStore {
  readonly store: Store;
  /** Opens or closes a channel's stream. `channel` excludes the namespace. */
  listen(channel: string, isOpen: boolean): Promise<void>;
  /** Returns what open streams have received since the last call. */
  received(): Promise<string[]>;
}

/** An empty memory store and an empty server sharing one clock. */
export interface StorePair {
  /** Milliseconds since the epoch. Only the test changes it. */
  now: number;
  readonly memory: ComparedStore;
  /** The memory store's state. Tests read it to pick useful moves but never modify it. */
  step(): CommandContext;
  readonly server: ComparedStore;
  /** Sends a raw Redis command. Absent if the server isn't Redis and runs the memory store's code instead. */
  readonly call?: ValkeyConnection["call"];
}

export type RedisStorePair = Required<StorePair>;

/** Starts Valkey in-process. The returned function clears its data and resets its clock. */
export async function startStorePair(): Promise<() => RedisStorePair> {
  let current: Pick<StorePair, "now"> = { now: START_MS };
  const valkey = await bootValkey(() => current.now);
  const commands = valkey.connect();
  const stream = valkey.connect();
  return () => {
    commands.call("FLUSHALL");
    stream.takePushedMessages();
    stream.call("RESET");
    const database = createDatabase();
    const pair: RedisStorePair = {
      now: START_MS,
      memory: withSubscriptions(createStoreFromDatabase(database, () => pair.now)),
      step: () => ({ database, namespace: NAMESPACE, now: pair.now }),
      server: valkeyStore(commands, stream),
      call: commands.call,
    };
    current = pair;
    return pair;
  };
}

export function withSubscriptions(store: Store): ComparedStore {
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

function valkeyStore(commands: ValkeyConnection, stream: ValkeyConnection): ComparedStore {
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
      (stream.takePushedMessages() as string[][]).map(
        ([, channel = "", text]) => `${channel.slice(NAMESPACE.length + 1)} ${text}`,
      ),
  };
}
