import { afterAll, beforeAll, beforeEach } from "vitest";
import { type FetchFault, faultyFetch } from "../../../../packages/dev/testing/index.ts";
import {
  createLocks,
  foundQuorum,
  type Locks,
  type QuorumOptions,
  type QuorumStore,
  quorumStore,
  restStore,
  type Store,
} from "../../../../packages/sdk/core/index.ts";
import { TOKEN } from "../../../support/fixture.ts";
import { dropLeftoverTimers } from "../../../support/virtual-time/leftover-timers.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { type LockGateway, startVirtualGateway } from "../../../support/virtual-time/socketless-gateway.ts";
import { ALWAYS } from "../../fail-open/outage-and-outcome-helpers.ts";

export const DOWN: FetchFault = { action: "drop-request", ...ALWAYS };
export const UNAVAILABLE = { code: "unavailable" };
export const MAX_TTL_MS = 60_000;

interface VirtualQuorum {
  readonly nodes: readonly LockGateway[];
  /** Creates a client of the first `nodeCount` nodes (three by default). */
  connect(
    faultByNode?: Record<number, FetchFault>,
    options?: QuorumOptions & { nodeCount?: number },
  ): { stores: Store[]; store: QuorumStore; locks: Locks };
  /** Creates a client that uses one node as an ordinary database. */
  singleNode(index: number): Locks;
  /** Makes a node issue tokens as if its clock were an hour ahead. */
  issueFutureTokens(index: number): Promise<void>;
}

/** Gives each test four empty, initialized nodes in virtual time. */
export function useVirtualQuorum(): VirtualQuorum {
  const nodes: LockGateway[] = [];
  const connect: VirtualQuorum["connect"] = (faultByNode = {}, { nodeCount = 3, ...options } = {}) => {
    const stores = nodes.slice(0, nodeCount).map(({ url }, i) => {
      const network = faultyFetch();
      if (faultByNode[i]) network.fail(faultByNode[i]);
      return restStore({ url, token: TOKEN, fetch: network.fetch });
    });
    const store = quorumStore(stores, options);
    return { stores, store, locks: createLocks({ store }) };
  };

  beforeAll(async () => {
    for (let i = 0; i < 4; i++) nodes.push(await startVirtualGateway(TOKEN));
  });
  beforeEach(async () => {
    // Stop the previous test's renewals and retries, and let its last requests end.
    dropLeftoverTimers();
    await sleep(2 * MAX_TTL_MS);
    for (const node of nodes) await node.command("FLUSHALL");
    await foundQuorum(connect({}, { nodeCount: 4 }).stores);
  });
  afterAll(() => Promise.all(nodes.map((node) => node.close())));

  return {
    nodes,
    connect,
    singleNode: (index) => createLocks({ store: restStore({ url: nodes[index]?.url ?? "", token: TOKEN }) }),
    async issueFutureTokens(index) {
      const fence = (Date.now() + 3_600_000) * 1000;
      await nodes[index]?.command(
        "SET",
        "holdfast:member",
        `voting ahead 0 ${fence} ${fence} ${MAX_TTL_MS} -`,
      );
    },
  };
}
