import type { Clock } from "../clock.ts";
import type { Emit } from "../events.ts";
import { wrongClient } from "../store/adapters.ts";
import type { Store, Subscribe } from "../store/store.ts";
import { storedChannel } from "./channels.ts";
import type { LeaseCommands } from "./lease-commands.ts";
import type { LockCommands } from "./lock-commands.ts";
import type { Claim } from "./target.ts";

/** How a client reaches its locks: commands and notifications. */
export interface Connection<Commands extends LeaseCommands = LockCommands> {
  /** The public function that creates the client, for messages. Default `createLocksOver`. */
  readonly maker?: string | undefined;
  /** The commands, or a function that creates them with a listener for events (`undefined`: none). */
  readonly commands: Commands | ((emit: Emit) => Commands);
  /**
   * Subscribes to a channel without its namespace: one of the client's waits, or a latch. Without it, waiters poll.
   */
  readonly subscribe?: Subscribe | undefined;
  /**
   * Receives, once, a function that marks the leases of the client as taken, except those whose JSON was taken. For a
   * connection that releases them itself, as when a page is closed.
   */
  readonly revocable?: ((revoke: () => void) => void) | undefined;
  /**
   * @internal Like `revocable`, for the start of `close()`. The function spares the leases of functions whose result is
   * stored, and returns their claims: `close()` gives those functions their time, and releases their leases itself. With
   * `sparesWork`, it spares those of all running functions.
   */
  readonly closable?: ((revokeIdle: (sparesWork?: boolean) => readonly Claim[]) => void) | undefined;
  /** @internal Called when the JSON of a lease is taken. A connection that releases leases itself must leave this one. */
  readonly onHandOver?:
    | ((lease: { readonly names: readonly string[]; readonly claim: Claim }) => void)
    | undefined;
  /** @internal The owner token of all attempts, for a service that waits on behalf of its caller. */
  readonly owner?: string | undefined;
  /** @internal The clock of a client that is given none. Default: the platform's. */
  readonly defaultClock?: Clock | undefined;
  /** @deprecated Has no effect. */
  readonly staysOpen?: true | undefined;
}

export function checkStore(maker: string, store: Store): void {
  if (typeof store?.run !== "function")
    throw wrongClient(`${maker} needs a store: { store: restStore({ url, token }) }`, store);
}

/** Subscribes to the channels of one namespace of a store. */
export function subscribeTo(store: Store, namespace: string): Subscribe | undefined {
  const { subscribe } = store;
  return (
    subscribe &&
    ((channel, onMessage, signal) =>
      subscribe.call(store, storedChannel(namespace, channel), onMessage, signal))
  );
}
