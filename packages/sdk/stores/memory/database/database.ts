import { namespacedChannel } from "../../../core/commands/notification-channels.ts";
import { type ExpiringValue, MapTable, type Table } from "./expiring-table.ts";
import { type Channels, createChannels } from "./pub-sub-channels.ts";

export type TableName =
  "names" | "tasks" | "jobs" | "histories" | "values" | "fences" | "receipts" | "firsts";

/**
 * The storage that commands use: in-memory maps or Durable Object storage. The Durable Object stores table values
 * verbatim, so changing their fields changes its format (`durable-object/storage/sql-queries.ts`).
 */
export interface Database {
  table(context: CommandContext, name: TableName): Table<ExpiringValue>;
  readonly channels: Pick<Channels, "publish" | "hasSubscriber">;
  /** Called when a lock is created, so that `lastFence` can return its last fencing token after it's deleted. */
  keepFence(context: CommandContext, name: string, lock: { readonly fence: number }): void;
  /** The last fencing token of a deleted lock, or 0. */
  lastFence(context: CommandContext, name: string): number;
}

export interface MemoryDatabase extends Database {
  /** Keyed by namespace and table name, separated by a space. */
  readonly tables: Map<string, Map<string, ExpiringValue>>;
  readonly channels: Channels;
}

export function createDatabase(): MemoryDatabase {
  const tables: MemoryDatabase["tables"] = new Map();
  /**
   * For each name, the most recently created lock, plus the highest fencing token of any earlier lock with that name.
   * The earlier token is kept because the new lock may never be acquired, and so may never issue a higher one.
   */
  const lastFencesByName = new Map<
    string,
    { readonly lock: { readonly fence: number }; readonly earlier: number }
  >();
  const lastFence: Database["lastFence"] = ({ namespace }, name) => {
    const lastFences = lastFencesByName.get(`${namespace} ${name}`);
    return lastFences ? Math.max(lastFences.lock.fence, lastFences.earlier) : 0;
  };
  return {
    tables,
    channels: createChannels(),
    table({ namespace, now }, name) {
      const tableValues = tables.get(`${namespace} ${name}`) ?? new Map();
      tables.set(`${namespace} ${name}`, tableValues);
      return new MapTable(tableValues, now);
    },
    keepFence(context, name, lock) {
      lastFencesByName.set(`${context.namespace} ${name}`, { lock, earlier: lastFence(context, name) });
    },
    lastFence,
  };
}

/** A command's execution context. Like a Redis script, a command runs atomically and sees a fixed time. */
export interface CommandContext {
  readonly database: Database;
  readonly namespace: string;
  /** Integer milliseconds since the epoch. */
  readonly now: number;
}

/** Opens a table in the command's namespace. Each table is used by one file, which knows its value type. */
export function openTable<Value extends ExpiringValue>(
  context: CommandContext,
  name: TableName,
): Table<Value> {
  return context.database.table(context, name) as Table<Value>;
}

export function publish({ database, namespace }: CommandContext, channel: string, message: string): void {
  database.channels.publish(namespacedChannel(namespace, channel), message);
}

export function hasSubscriber({ database, namespace }: CommandContext, channel: string): boolean {
  return database.channels.hasSubscriber(namespacedChannel(namespace, channel));
}
