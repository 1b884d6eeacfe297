import type { Clock } from "@holdfast/sdk";
import { createRandom, type Random } from "../seeded-random.ts";
import { createMachine, MAX_DRIFT, type Machine } from "./client-machine.ts";
import { planFaults, type TargetClient } from "./fault-plan.ts";
import { createInjector, FAULT_KINDS, type FaultKind, type InjectedFault } from "./faults.ts";
import { createNetwork, type Network } from "./network.ts";
import { planNodeFaults, type QuorumNode } from "./quorum-fault-plan.ts";
import { createPause, type Platform } from "./serverless-pause-faults.ts";
import { type SimulatedServer, startServer } from "./simulated-redis.ts";
import { createVirtualTime, type VirtualTime } from "./virtual-time.ts";

/** Options for `startSimulation`. */
export interface SimulationOptions {
  /** An integer that determines all random choices. */
  readonly seed: number;
  /** The possible faults. Each run uses a subset. Default: all. */
  readonly faults?: readonly FaultKind[];
  /** Whether each run uses all of `faults` instead of about half. Default: false. */
  readonly every?: boolean;
  /** How long to inject faults, in milliseconds of true time. */
  readonly faultsMs: number;
  /** IDs of faults to exclude. Default: none. */
  readonly without?: ReadonlySet<string>;
  /** Simulates multiple independent servers. Default: one. */
  readonly nodes?: NodesOptions;
}

/**
 * Options for multiple servers. Their clocks are seconds apart, and their clock rates differ by up to 1% from each
 * other and from the clients'.
 */
export interface NodesOptions {
  /** The number of servers. */
  readonly count: number;
  /** How long a restarted server is considered unhealthy, in milliseconds. At most a minority can be unhealthy. */
  readonly mendMs: number;
  /** Whether all server clocks run at the true rate. Default: false. */
  readonly sameRate?: boolean;
}

/** A client with its own machine and network. */
export interface SimulatedClient {
  readonly name: string;
  readonly url: string;
  /** The URLs of all servers. */
  readonly urls: readonly string[];
  readonly clock: Clock;
  /** Sends requests over the simulated network. */
  readonly fetch: typeof globalThis.fetch;
  readonly machine: Machine;
  readonly platform: Platform;
  /** Call this wherever a Worker might spend time computing or a Lambda might freeze. Resolves to true if it paused. */
  pause(): Promise<boolean>;
}

/** A seeded simulation of servers, clients, and a network that share virtual time. */
export interface Simulation {
  readonly time: VirtualTime;
  readonly server: SimulatedServer;
  /** In the same order as a client's `urls`. */
  readonly servers: readonly SimulatedServer[];
  readonly injected: readonly InjectedFault[];
  /** Calls the listener when a fault begins. */
  onFault(listener: (fault: InjectedFault) => void): void;
  /**
   * Adds a client on its own machine.
   *
   * @param options `near`: whether the client is in the server's data center, with round trips of 0.1 to 3 ms instead
   * of 2 to 60. Default: false. `platform`: where it runs. Default: `server`.
   */
  addClient(
    name: string,
    options?: { readonly near?: boolean; readonly platform?: Platform },
  ): SimulatedClient;
  /** Returns a separate random source per label, for client workloads. */
  random(label: string): Random;
  /** Ends all recoverable faults. Killed clients stay dead. */
  heal(): void;
}

/** The lowest and highest probability of a fault per message. */
const FAULT_RATE_RANGE = [0.003, 0.15] as const;
/** Each clock's maximum drift from true time. Using half keeps any two clocks within `MAX_DRIFT` of each other. */
const MAX_DRIFT_PER_CLOCK = MAX_DRIFT / 2;
const MAX_SKEW_MS = 30_000;

/**
 * Starts a simulation with disasters scheduled until `faultsMs`. The caller adds clients, starts their workloads, and
 * advances `time`. Each seed selects different faults and rates, so rare combinations occur (swarm testing, Groce et
 * al. 2012).
 */
export async function startSimulation(options: SimulationOptions): Promise<Simulation> {
  const {
    seed,
    faults = FAULT_KINDS,
    every = false,
    faultsMs,
    without = new Set(),
    nodes: nodesOptions,
  } = options;
  const time = createVirtualTime();
  const nodes = nodesOptions
    ? await startNodes(time, seed, nodesOptions)
    : [{ name: "redis", server: await startServer(time) }];
  const { server } = nodes[0] as QuorumNode;
  const faultRates = chooseFaultRates(
    createRandom(seed, "mix"),
    faults,
    nodesOptions ? RARE_NODE_FAULTS : RARE_FAULTS,
    every,
  );
  const injector = createInjector(time, faultRates, without);
  const clients = new Map<string, TargetClient>();
  const faultPlanContext = { kinds: new Set(faultRates.keys()), faultsMs, time, injector };
  planFaults({
    ...faultPlanContext,
    random: createRandom(seed, "disasters"),
    server: nodesOptions ? undefined : server,
    clients,
  });
  if (nodesOptions)
    planNodeFaults({
      ...faultPlanContext,
      random: createRandom(seed, "node disasters"),
      mendMs: nodesOptions.mendMs,
      nodes,
      clients,
    });

  return {
    time,
    server,
    servers: nodes.map((node) => node.server),
    injected: injector.injected,
    onFault: injector.onFault,
    addClient(name, { near = false, platform = "server" } = {}) {
      const maxDrift = nodesOptions ? MAX_DRIFT_PER_CLOCK : MAX_DRIFT;
      const machine = createMachine(
        time,
        createRandom(seed, `machine ${name}`),
        maxDrift,
        platform === "worker",
      );
      const networks = nodes.map(({ name: nodeName, server }) => {
        const link = nodesOptions ? `${name}>${nodeName}` : name;
        const random = createRandom(seed, `network ${link}`);
        const scriptStopRandom = createRandom(seed, `stops ${link}`);
        return createNetwork({
          client: name,
          link,
          machine,
          server,
          time,
          random,
          scriptStopRandom,
          injector,
          near,
        });
      });
      clients.set(name, { machine, networks });
      const urls = nodes.map((node) => `http://${node.name}.test`);
      const [url] = urls as [string];
      const pause = createPause(
        name,
        platform,
        { machine, networks },
        createRandom(seed, `pauses ${name}`),
        injector,
      );
      const fetch = createRoutingFetch(urls, networks);
      return { name, url, urls, clock: machine.clock, fetch, machine, platform, pause };
    },
    random: (label) => createRandom(seed, `work ${label}`),
    heal() {
      injector.end();
      for (const { machine, networks } of clients.values()) {
        machine.thaw();
        for (const network of networks) network.heal();
      }
      if (nodesOptions) for (const node of nodes) node.server.heal();
    },
  };
}

async function startNodes(
  time: VirtualTime,
  seed: number,
  { count, sameRate }: NodesOptions,
): Promise<QuorumNode[]> {
  const names = Array.from({ length: count }, (_, i) => `redis-${i + 1}`);
  return Promise.all(
    names.map(async (name) => {
      const random = createRandom(seed, `clock ${name}`);
      const rate = 1 + random.between(-MAX_DRIFT_PER_CLOCK, MAX_DRIFT_PER_CLOCK);
      const skewMs = random.between(0, MAX_SKEW_MS) * random.pick([-1, 0, 1]);
      return { name, server: await startServer(time, { skewMs, rate: sameRate ? 1 : rate }) };
    }),
  );
}

function createRoutingFetch(urls: readonly string[], networks: readonly Network[]): typeof globalThis.fetch {
  const [firstNetwork] = networks as [Network];
  if (networks.length === 1) return firstNetwork.fetch;
  return async (input, init) => {
    const { origin } = new URL(input instanceof Request ? input.url : input);
    const network = networks[urls.indexOf(origin)];
    if (!network) throw new TypeError(`fetch failed: the simulation has no server at ${origin}`);
    return network.fetch(input, init);
  };
}

/** These faults may break lock guarantees. Fewer runs include them, so most runs check every guarantee. */
const RARE_FAULTS: ReadonlySet<FaultKind> = new Set(["lose-data", "failover", "step-server-clock"]);
/**
 * With multiple servers, data loss and failover needn't be rare, because a quorum tolerates a server that loses its
 * data.
 */
const RARE_NODE_FAULTS: ReadonlySet<FaultKind> = new Set(["step-server-clock"]);

function chooseFaultRates(
  random: Random,
  faults: readonly FaultKind[],
  rareFaults: ReadonlySet<FaultKind>,
  useAllFaults: boolean,
): Map<FaultKind, number> {
  const candidateFaults = FAULT_KINDS.map((kind) => ({
    kind,
    taken: random.chance(rareFaults.has(kind) ? 0.15 : 0.5) || useAllFaults,
    rate: random.magnitude(...FAULT_RATE_RANGE),
  }));
  return new Map(
    candidateFaults
      .filter(({ kind, taken }) => taken && faults.includes(kind))
      .map(({ kind, rate }) => [kind, rate]),
  );
}
