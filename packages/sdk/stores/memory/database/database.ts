import { storedChannel } from "../../../core/commands/channels.ts";
import { type Channels, createChannels } from "./channels.ts";
import { type Expiring, Table } from "./table.ts";

/** Everything that a memory store has. */
export interface Database {
  readonly tables: Map<string, Map<string, Expiring>>;
  readonly channels: Channels;
}

export function createDatabase(): Database {
  return { tables: new Map(), channels: createChannels() };
}

/** One command as it runs. Like a script in Redis, it sees one time, and nothing else runs meanwhile. */
export interface Step {
  readonly database: Database;
  readonly namespace: string;
  /** Whole milliseconds since the epoch. */
  readonly now: number;
}

/** The table of this name in the command's namespace. Each table is used by one file, which knows its values. */
export function openTable<Value extends Expiring>(
  { database, namespace, now }: Step,
  name: string,
): Table<Value> {
  const key = `${namespace} ${name}`;
  const values = database.tables.get(key) ?? new Map();
  database.tables.set(key, values);
  return new Table(values as Map<string, Value>, now);
}

export function publish({ database, namespace }: Step, channel: string, message: string): void {
  database.channels.publish(storedChannel(namespace, channel), message);
}

export function hasSubscriber({ database, namespace }: Step, channel: string): boolean {
  return database.channels.hasSubscriber(storedChannel(namespace, channel));
}
