import { type Command, Redis } from "ioredis";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import manifest from "../../package.json" with { type: "json" };
import type { Network } from "../start-simulated-network.ts";

/** A common interface for all lock libraries. */
export interface Peer {
  /** The table label: name, version, and any non-default settings. */
  readonly name: string;
  /** Whether it connects to Redis directly instead of through the gateway. */
  readonly tcp?: true;
  /** Creates an independent client, as another process would. */
  connect(network: Network): Promise<PeerClient>;
}

export interface PeerClient {
  /** Waits for the lock. Libraries that support it include `marker` to identify their requests. */
  acquire(name: string, ttlMs: number, marker: string): Promise<HeldLock>;
  /**
   * Resolves once the lock is acquired, then keeps renewing until the library reports it lost. Undefined if the library
   * never reports losses.
   */
  holdAndRenew?(name: string, ttlMs: number, onLost: () => void): Promise<void>;
  /** The remaining TTL on the server, in milliseconds. */
  remainingMs?(name: string): Promise<number>;
  /** Commands sent over TCP so far. The gateway counts requests over HTTP. */
  commandCount(): number;
  close(): Promise<void>;
}

export interface HeldLock {
  release(): Promise<unknown>;
}

/** A library's name with the version that `tools` installs. */
export function withVersion(library: keyof typeof manifest.dependencies): string {
  return `${library} ${manifest.dependencies[library]}`;
}

/** An ioredis client that counts its commands. */
export class CountedRedis extends Redis {
  sentCommands = 0;

  override sendCommand(command: Command, ...rest: never[]): unknown {
    this.sentCommands++;
    return super.sendCommand(command, ...rest);
  }
}

/** Creates a client without connecting. */
export function createRedis(port: number): CountedRedis {
  const redis = new CountedRedis({
    port,
    host: "127.0.0.1",
    lazyConnect: true,
    enableReadyCheck: false,
    disableClientInfo: true,
  });
  // ioredis reconnects automatically, but prints every error unless there's a listener.
  redis.on("error", () => {});
  return redis;
}

/** The default: waiters are notified. */
export const holdfast: Peer = holdfastPeer("holdfast", (store) => store);

/** Uses leases no longer than `claimMs`, so waiters don't need to confirm them. */
export const holdfastShortLeases: Peer = holdfastPeer("holdfast (short leases)", (store) => store, 2000);

/** Uses a store that can't stream, so waiters poll. */
export const holdfastPolling: Peer = holdfastPeer("holdfast (polling)", (store) => ({ run: store.run }));

function holdfastPeer(
  name: string,
  wrapStore: (store: Store) => Store,
  maxTtlMs = Number.POSITIVE_INFINITY,
): Peer {
  return {
    name,
    async connect({ url, token }) {
      const locks = createLocks({ store: wrapStore(restStore({ url, token })) });
      return {
        async acquire(name, ttlMs, marker) {
          const lease = await locks.acquire(name, {
            ttlMs: Math.min(ttlMs, maxTtlMs),
            waitMs: Number.POSITIVE_INFINITY,
            attemptId: marker,
          });
          return { release: () => lease.release() };
        },
        async holdAndRenew(name, ttlMs, onLost) {
          const lease = await locks.acquire(name, { ttlMs, renew: true });
          lease.signal.addEventListener("abort", onLost, { once: true });
        },
        async remainingMs(name) {
          const [holder] = (await locks.inspect(name)).holders;
          return holder ? holder.expiresAt - Date.now() : 0;
        },
        commandCount: () => 0,
        close: async () => {},
      };
    },
  };
}
