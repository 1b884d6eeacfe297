import { afterAll, beforeAll, describe } from "vitest";
import type { Gateway } from "../../../../packages/dev/gateway/index.ts";
import { type FaultyFetch, faultyFetch } from "../../../../packages/dev/testing/index.ts";
import { engines, type TestEngine } from "../../../../packages/dev/testing/node/index.ts";
import {
  createLocks,
  foundQuorum,
  type LockEvent,
  type Locks,
  type LocksOptions,
  type QuorumOptions,
  type QuorumStore,
  quorumStore,
  restStore,
  type Store,
} from "../../../../packages/sdk/core/index.ts";
import { startRealBackend, type TestBackend, TOKEN } from "../../../support/fixture.ts";

type Node = TestBackend<Gateway>;

let nameCounter = 0;

/** A client with its own connection to each node. */
export interface QuorumClient {
  readonly locks: Locks;
  readonly store: QuorumStore;
  readonly stores: readonly Store[];
  readonly events: LockEvent[];
  readonly networks: readonly FaultyFetch[];
}

export type QuorumClientOptions = QuorumOptions &
  Omit<Partial<LocksOptions>, "clock" | "waitUntil"> & { readonly retries?: number };

export interface QuorumFixture {
  /** The quorum's databases, each with its own gateway. */
  readonly nodes: readonly Node[];
  client(options?: QuorumClientOptions): QuorumClient;
  name(): string;
}

/** Starts engines behind gateways for a test file, and initializes them as a quorum for the default namespace. */
export function describeQuorum(title: string, count: number, tests: (fixture: QuorumFixture) => void): void {
  const [engine] = engines() as [TestEngine];
  describe(`${title} [${count} of ${engine.name}]`, () => {
    const nodes: Node[] = [];
    beforeAll(async () => {
      for (let i = 0; i < count; i++) nodes.push(await startRealBackend(engine));
      await foundQuorum(connect(nodes, {}).stores, { nodeTimeoutMs: 30_000 });
    });
    afterAll(async () => {
      for (const node of nodes) await node.stop();
    });
    tests({
      nodes,
      client: (options = {}) => connect(nodes, options),
      name: () => `quorum-${++nameCounter}`,
    });
  });
}

/** Long enough that a busy machine isn't mistaken for a failed node. Failure tests set their own timeout. */
const NODE_TIMEOUT_MS = 15_000;

function connect(nodes: readonly Node[], options: QuorumClientOptions): QuorumClient {
  const { namespace, defaults, onEvent, retries = 3, ...quorum } = options;
  const events: LockEvent[] = [];
  const networks = nodes.map(() => faultyFetch());
  const stores = nodes.map(({ gateway }, i) =>
    restStore({
      url: gateway.url,
      token: TOKEN,
      retry: { retries },
      ...(networks[i] && { fetch: networks[i].fetch }),
    }),
  );
  const store = quorumStore(stores, { nodeTimeoutMs: NODE_TIMEOUT_MS, ...quorum });
  const locks = createLocks({
    store,
    ...(namespace !== undefined && { namespace }),
    ...(defaults && { defaults }),
    onEvent(event) {
      events.push(event);
      onEvent?.(event);
    },
  });
  return { locks, store, stores, events, networks };
}
