import { storedChannel } from "../core/commands/channels.ts";
import { HoldfastError } from "../core/errors.ts";
import { keysOf } from "../core/names.ts";
import { type Channels, createChannels } from "./channels.ts";
import { ExpiringMap } from "./expiring-map.ts";
import type { Fence, Value } from "./guard.ts";
import type { Latch } from "./latch.ts";
import type { Lock } from "./lock/lock.ts";

/** Everything that a memory store has. */
export interface Database {
  /** Locks and latches by their key in Redis. A name is one or the other. */
  readonly names: ExpiringMap<Lock | Latch>;
  /** The users' own strings, and the greatest fencing token that each was used with. */
  readonly values: ExpiringMap<Value>;
  readonly fences: ExpiringMap<Fence>;
  readonly channels: Channels;
}

export function createDatabase(): Database {
  return {
    names: new ExpiringMap(),
    values: new ExpiringMap(),
    fences: new ExpiringMap(),
    channels: createChannels(),
  };
}

/** One command as it runs. Like a script in Redis, it sees one time, and nothing else runs meanwhile. */
export interface Step {
  readonly database: Database;
  readonly namespace: string;
  /** Whole milliseconds since the epoch. */
  readonly now: number;
}

export function findName({ database, namespace, now }: Step, name: string): Lock | Latch | undefined {
  return database.names.get(keyOf(namespace, name), now);
}

export function saveName({ database, namespace, now }: Step, name: string, value: Lock | Latch): void {
  database.names.set(keyOf(namespace, name), value, now);
}

function keyOf(namespace: string, name: string): string {
  return keysOf(namespace, name)[0] as string;
}

export function kindMismatch(name: string, { kind, capacity }: Lock | Latch): HoldfastError {
  return new HoldfastError(
    "kind-mismatch",
    `${JSON.stringify(name)} is in use as a ${kind} of capacity ${capacity}; choose another name or namespace.`,
  );
}

export function publish({ database, namespace }: Step, channel: string, message: string): void {
  database.channels.publish(storedChannel(namespace, channel), message);
}

export function hasSubscriber({ database, namespace }: Step, channel: string): boolean {
  return database.channels.hasSubscriber(storedChannel(namespace, channel));
}
