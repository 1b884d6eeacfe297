import { storedChannel } from "../../../core/commands/channels.ts";
import { type Channels, createChannels } from "./channels.ts";
import { type Expiring, MapTable, type Table } from "./table.ts";

export type TableName =
  | "names"
  | "tasks"
  | "jobs"
  | "histories"
  | "values"
  | "fences"
  | "receipts"
  | "firsts";

/**
 * What commands work on: maps in memory, or the storage of a Durable Object. The object stores the values of the tables
 * as they are, so a change of their fields is a change of its format (`durable-object/storage/rows.ts`).
 */
export interface Database {
  table(step: Step, name: TableName): Table<Expiring>;
  readonly channels: Pick<Channels, "publish" | "hasSubscriber">;
  /** Remembers the fencing tokens of a new lock for longer than the lock. */
  keepFence(step: Step, name: string, lock: { readonly fence: number }): void;
  /** The last fencing token of a name whose lock is forgotten, or 0. */
  lastFence(step: Step, name: string): number;
}

export interface MemoryDatabase extends Database {
  /** By namespace and name, with a space between them. */
  readonly tables: Map<string, Map<string, Expiring>>;
  readonly channels: Channels;
}

export function createDatabase(): MemoryDatabase {
  const tables: MemoryDatabase["tables"] = new Map();
  /** The latest lock of each name, which may never grant, and the greatest token of those before it. */
  const fences = new Map<string, { readonly lock: { readonly fence: number }; readonly earlier: number }>();
  const lastFence: Database["lastFence"] = ({ namespace }, name) => {
    const kept = fences.get(`${namespace} ${name}`);
    return kept ? Math.max(kept.lock.fence, kept.earlier) : 0;
  };
  return {
    tables,
    channels: createChannels(),
    table({ namespace, now }, name) {
      const values = tables.get(`${namespace} ${name}`) ?? new Map();
      tables.set(`${namespace} ${name}`, values);
      return new MapTable(values, now);
    },
    keepFence(step, name, lock) {
      fences.set(`${step.namespace} ${name}`, { lock, earlier: lastFence(step, name) });
    },
    lastFence,
  };
}

/** One command as it runs. Like a script in Redis, it sees one time, and nothing else runs meanwhile. */
export interface Step {
  readonly database: Database;
  readonly namespace: string;
  /** Whole milliseconds since the epoch. */
  readonly now: number;
}

/** The table of this name in the command's namespace. Each table is used by one file, which knows its values. */
export function openTable<Value extends Expiring>(step: Step, name: TableName): Table<Value> {
  return step.database.table(step, name) as Table<Value>;
}

export function publish({ database, namespace }: Step, channel: string, message: string): void {
  database.channels.publish(storedChannel(namespace, channel), message);
}

export function hasSubscriber({ database, namespace }: Step, channel: string): boolean {
  return database.channels.hasSubscriber(storedChannel(namespace, channel));
}
