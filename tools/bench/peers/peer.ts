import { type Command, Redis } from "ioredis";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import manifest from "../../package.json" with { type: "json" };
import type { Network } from "../network.ts";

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
  /** Waits for the lock. Libraries that support it include `mark` to identify their requests. */
  acquire(name: string, ttlMs: number, mark: string): Promise<Held>;
  /**
   * Resolves once the lock is acquired, then keeps renewing until the library reports it lost. Undefined if the library
   * never reports losses.
   */
  keep?(name: string, ttlMs: number, onLost: () => void): Promise<void>;
  /** The remaining TTL on the server, in milliseconds. */
  leftMs?(name: string): Promise<number>;
  /** Commands sent over TCP so far. The gateway counts requests over HTTP. */
  sent(): number;
  close(): Promise<void>;
}

export interface Held {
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
export function redisAt(port: number): CountedRedis {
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
export const holdfast: Peer = peer("holdfast", (store) => store);

/** Uses leases no longer than `claimMs`, so waiters don't need to confirm them. */
export const holdfastShort: Peer = peer("holdfast (short leases)", (store) => store, 2000);

/** Uses a store that can't stream, so waiters poll. */
export const holdfastPolling: Peer = peer("holdfast (polling)", (store) => ({ run: store.run }));

function peer(name: string, as: (store: Store) => Store, maxTtlMs = Number.POSITIVE_INFINITY): Peer {
  return {
    name,
    async connect({ url, token }) {
      const locks = createLocks({ store: as(restStore({ url, token })) });
      return {
        async acquire(name, ttlMs, mark) {
          const lease = await locks.acquire(name, {
            ttlMs: Math.min(ttlMs, maxTtlMs),
            waitMs: Number.POSITIVE_INFINITY,
            attemptId: mark,
          });
          return { release: () => lease.release() };
        },
        async keep(name, ttlMs, onLost) {
          const lease = await locks.acquire(name, { ttlMs, renew: true });
          lease.signal.addEventListener("abort", onLost, { once: true });
        },
        async leftMs(name) {
          const [holder] = (await locks.inspect(name)).holders;
          return holder ? holder.expiresAt - Date.now() : 0;
        },
        sent: () => 0,
        close: async () => {},
      };
    },
  };
}
