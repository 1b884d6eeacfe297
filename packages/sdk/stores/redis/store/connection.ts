import calculateSlot from "cluster-key-slot";
import { HoldfastError } from "../../../core/index.ts";
import { type Emitter, nodeErrorOf, noteError, watchErrors } from "./connection-errors.ts";
import type { OpenSubscriber } from "./subscriber.ts";

/** Sends one command and returns its reply, both unchanged. `signal` creates the signal that ends the wait for it. */
export type Send = (command: readonly string[], signal: () => AbortSignal) => Promise<unknown>;

/** Sends commands back to back on one connection and returns the outcome of each. */
export type SendTogether = (
  commands: readonly (readonly string[])[],
  signal: () => AbortSignal,
) => Promise<readonly PromiseSettledResult<unknown>[]>;

/** What the store needs from a client of either library. */
export interface Connection {
  /** The public function that was called, for errors. */
  readonly maker: string;
  /** The server's host name, if the client knows it. */
  readonly host: unknown;
  readonly port: unknown;
  /** The prefix that the client or `send` adds to every key. */
  readonly keyPrefix: string;
  /** True for a Redis Cluster, whose keys are spread over several masters. */
  readonly isCluster: boolean;
  /** If the client cannot send commands at present: the reason, and what to do about it. */
  unusable(): string | undefined;
  /** Why the client can't connect, if it's disconnected and has reported a reason. */
  connectionError(): Error | undefined;
  /** Sends a command to the server with its first key, or without keys to any master. */
  readonly send: Send;
  /** Sends several commands to the server with the first command's key. A string says why the client cannot do that. */
  readonly sendTogether: SendTogether | string;
  /** All masters, always in the same order. None if the client does not know them yet. */
  masters(): Promise<readonly Send[]>;
  /** Opens a second connection for subscriptions. Missing if the client cannot. */
  readonly openSubscriber?: OpenSubscriber;
}

/** The hash slot of a key, with the client's prefix. */
export function slotOf({ keyPrefix }: Connection, key: string): number {
  return calculateSlot(keyPrefix + key);
}

/** Refuses a prefix with `{}`: Redis then ignores the hash tag behind it, so the keys of a lock get several slots. */
export function checkPrefix({ maker, keyPrefix, isCluster }: Connection): void {
  const brace = keyPrefix.indexOf("{");
  if (isCluster && brace >= 0 && keyPrefix[brace + 1] === "}")
    throw new HoldfastError(
      "invalid-argument",
      `${maker}: a keyPrefix with "{}" disables the hash tags of keys, which puts the keys of a lock into several slots of the cluster; choose another prefix.`,
    );
}

/** Refuses a guarded write whose keys are in several slots. The keys of a lock always share one. */
export function checkTogether(connection: Connection, keys: readonly string[]): void {
  const [first, ...others] = keys;
  if (first === undefined || !connection.isCluster) return;
  const slot = slotOf(connection, first);
  if (others.some((key) => slotOf(connection, key) !== slot))
    throw new HoldfastError(
      "invalid-argument",
      `${connection.maker}: the keys of one script are in several slots of the cluster; with a keyPrefix, a guarded key needs a hash tag, such as {invoice:42}.`,
    );
}

/**
 * Rejects a command at once if the server refuses the client's login. The client would keep reconnecting and hold the
 * command back, and report the refusal only to its `error` listeners.
 */
export function failFast(client: object, isReady: () => boolean): <T>(reply: Promise<T>) => Promise<T> {
  const emitter = client as Emitter;
  watchErrors(emitter);
  const waiting = new Set<(reason: unknown) => void>();
  const onError = (error: unknown) => {
    noteError(client, error);
    const reason = nodeErrorOf(error);
    if (/^(Ready check failed: )?(WRONGPASS|NOAUTH|NOPERM)\b/.test(String(reason?.message)))
      for (const fail of waiting) fail(reason);
  };
  return (reply) => {
    if (isReady()) return reply;
    return new Promise((resolve, reject) => {
      if (waiting.size === 0) emitter.on("error", onError);
      waiting.add(reject);
      const settled = () => {
        waiting.delete(reject);
        if (waiting.size === 0) emitter.off("error", onError);
      };
      reply.finally(settled).then(resolve, reject);
    });
  };
}
