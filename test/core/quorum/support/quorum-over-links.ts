import {
  createLocks,
  type Locks,
  LockTimeoutError,
  quorumStore,
  type Store,
} from "../../../../packages/sdk/core/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { DOWN, useVirtualQuorum } from "./virtual-quorum.ts";

/** The one-way latency to each node, in milliseconds. */
export type Links = readonly (number | "down")[];

/** Like `useVirtualQuorum`, with clients that have their own latency to each node. */
export function useQuorumOverLinks() {
  const quorum = useVirtualQuorum();

  /** Creates a client that records the scripts it sends. */
  function connectOver(
    links: Links,
    extraDelayMs: (script: string, node: number) => { request?: number; reply?: number } = () => ({}),
  ): { locks: Locks; requests: string[] } {
    const requests: string[] = [];
    const nodes = links.map((link, i): Store => {
      const store = quorum.connect(link === "down" ? { [i]: DOWN } : {}, { nodeCount: 4 }).stores[i] as Store;
      const travel = (extraMs = 0) => sleep(link === "down" ? 0 : link + extraMs);
      return {
        async run(script, ...rest) {
          requests.push(script.name);
          const { request, reply } = extraDelayMs(script.name, i);
          await travel(request);
          return store.run(script, ...rest).finally(() => travel(reply));
        },
      };
    });
    return { locks: createLocks({ store: quorumStore(nodes) }), requests };
  }

  return { ...quorum, connectOver };
}

export function nullIfHeld(error: unknown): null {
  if (error instanceof LockTimeoutError) return null;
  throw error;
}

export const CALLS: Record<string, (locks: Locks, name: string) => Promise<unknown>> = {
  tryAcquire: (locks, name) => locks.tryAcquire(name),
  "unfair acquire": (locks, name) => locks.acquire(name, { waitMs: 0, fair: false }).catch(nullIfHeld),
  acquireAll: (locks, name) => locks.acquireAll([name, `${name}-2`], { waitMs: 0 }).catch(nullIfHeld),
};
