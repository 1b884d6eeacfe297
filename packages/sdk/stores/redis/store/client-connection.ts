import calculateSlot from "cluster-key-slot";
import { HoldfastError } from "../../../core/index.ts";
import type { OpenSubscriber } from "./shared-subscriber.ts";

/**
 * Sends a command and returns the reply, modifying neither. Call `getSignal()` to get the signal that aborts waiting
 * for the reply.
 */
export type SendCommand = (command: readonly string[], getSignal: () => AbortSignal) => Promise<unknown>;

/** Sends commands back to back on one connection and returns the outcome of each. */
export type SendBatch = (
  commands: readonly (readonly string[])[],
  getSignal: (commandIndex: number) => AbortSignal,
) => Promise<readonly PromiseSettledResult<unknown>[]>;

/** The store's common interface to ioredis and node-redis. */
export interface Connection {
  /** The public factory function's name, for error messages. */
  readonly maker: string;
  /** The server's host name, if the client knows it. */
  readonly host: unknown;
  readonly port: unknown;
  /** The prefix that the client or `send` adds to every key. */
  readonly keyPrefix: string;
  readonly isCluster: boolean;
  /** If the client can't currently send commands, returns the reason and the fix. */
  unusableReason(): string | undefined;
  /** Why the client can't connect, if it's disconnected and has reported a reason. */
  connectionError(): Error | undefined;
  /** Sends a command to the server that owns its first key, or to any master if it has no keys. */
  readonly send: SendCommand;
  /**
   * Sends commands to the server that owns the first command's key. If unsupported, this is a string explaining why.
   */
  readonly sendBatch: SendBatch | string;
  /** Returns all masters in a stable order, or an empty list if they aren't known yet. */
  masters(): Promise<readonly SendCommand[]>;
  /** Opens a second connection for subscriptions, if supported. */
  readonly openSubscriber?: OpenSubscriber;
}

export function slotOf({ keyPrefix }: Connection, key: string): number {
  return calculateSlot(keyPrefix + key);
}

/**
 * Rejects a key prefix with `{}` on a cluster. Redis would ignore any hash tag after the empty braces, so a lock's keys
 * would be spread across slots.
 */
export function checkKeyPrefix({ maker, keyPrefix, isCluster }: Connection): void {
  const braceIndex = keyPrefix.indexOf("{");
  if (isCluster && braceIndex >= 0 && keyPrefix[braceIndex + 1] === "}")
    throw new HoldfastError(
      "invalid-argument",
      `${maker}: a keyPrefix with "{}" disables hash tags, which spreads a lock's keys across cluster slots; choose another prefix.`,
    );
}

/** Rejects a guarded write whose keys span multiple slots. A lock's own keys always share a slot. */
export function checkSameSlot(connection: Connection, keys: readonly string[]): void {
  const [firstKey, ...otherKeys] = keys;
  if (firstKey === undefined || !connection.isCluster) return;
  const slot = slotOf(connection, firstKey);
  if (otherKeys.some((key) => slotOf(connection, key) !== slot))
    throw new HoldfastError(
      "invalid-argument",
      `${connection.maker}: the script's keys span multiple cluster slots; if you use a keyPrefix, a guarded key needs a hash tag, such as {invoice:42}.`,
    );
}
