import type { FaultPlanContext } from "./fault-plan.ts";
import type { SimulatedServer } from "./simulated-redis.ts";

export interface QuorumNode {
  readonly name: string;
  readonly server: SimulatedServer;
}

interface NodeFaultPlanContext extends Omit<FaultPlanContext, "server"> {
  /** How long a restarted node is considered unhealthy. */
  readonly mendMs: number;
  /** In the same order as each client's networks. */
  readonly nodes: readonly QuorumNode[];
}

/** The order determines the random choices, so add new kinds at the end. */
const NODE_FAULT_KINDS = [
  "restart",
  "lose-data",
  "failover",
  "step-server-clock",
  "out-of-memory",
  "flush-scripts",
  "pause-server",
  "isolate-server",
  "slow-server",
] as const;
const MAX_FAULTS_PER_KIND = 4;
const MAX_DOWNTIME_MS = 40_000;
const MAX_STALL_MS = 15_000;
const MAX_REPLICA_LAG_MS = 1000;
const MAX_DATA_LOSS_DELAY_MS = 5000;
const ISOLATE_DELAY_MS = 300;
const MAX_EXTRA_LATENCY_MS = 3000;
const CLOCK_JUMP_RANGE_MS = [1000, 20_000] as const;

/**
 * At any time, at most a minority of the servers have lost data or can't vote, because a quorum can't tolerate more. In
 * most runs, additional servers may be unreachable, which only delays clients.
 */
export function planNodeFaults(faultPlanContext: NodeFaultPlanContext): void {
  const { kinds, random, faultsMs, mendMs, time, nodes, injector, clients } = faultPlanContext;
  const maxUnhealthyNodes = Math.ceil(nodes.length / 2) - 1;
  const majorityMayFail = random.chance(0.7);
  // Make a server lose its data at the worst time: when exactly a majority is reachable.
  const usesWorstCaseDataLoss = majorityMayFail && kinds.has("isolate-server");
  const unhealthyUntil = new Map<string, number>();

  /**
   * Pass `makesUnhealthy` if the fault makes the node unhealthy. Once `maxUnhealthyNodes` nodes are unhealthy, such a
   * fault goes to one of those nodes, so the majority stays healthy.
   */
  function chooseNode(nodeRoll: number, durationMs: number, makesUnhealthy: boolean): QuorumNode | undefined {
    const unhealthyNodes = nodes.filter(({ name }) => (unhealthyUntil.get(name) ?? 0) > time.nowMs);
    const candidates = makesUnhealthy && unhealthyNodes.length >= maxUnhealthyNodes ? unhealthyNodes : nodes;
    const node = candidates[Math.floor(nodeRoll * candidates.length)];
    if (node && makesUnhealthy)
      unhealthyUntil.set(node.name, Math.max(unhealthyUntil.get(node.name) ?? 0, time.nowMs + durationMs));
    return node;
  }

  const partitionNode = (node: QuorumNode, durationMs: number) => {
    for (const { networks } of clients.values()) networks[nodes.indexOf(node)]?.partition(durationMs);
  };

  for (const kind of NODE_FAULT_KINDS) {
    const faultCount = random.whole(1, MAX_FAULTS_PER_KIND);
    for (let i = 0; i < MAX_FAULTS_PER_KIND; i++) {
      const faultTimeMs = random.between(0, faultsMs);
      const [nodeRoll, clientRoll] = [random.between(0, 1), random.between(0, 1)];
      const stallDurationMs = random.magnitude(100, MAX_STALL_MS);
      const downtimeMs = random.magnitude(1, MAX_DOWNTIME_MS);
      const replicaLagMs = random.magnitude(1, MAX_REPLICA_LAG_MS);
      const extraLatencyMs = random.magnitude(20, MAX_EXTRA_LATENCY_MS);
      const clockJumpMs = random.magnitude(...CLOCK_JUMP_RANGE_MS);
      const clockJumpsBackward = random.chance(0.5);
      const coinFlips = nodes.map(() => random.chance(0.5));
      const [dataLossDelayMs, shortDowntimeMs] = [
        random.magnitude(500, MAX_DATA_LOSS_DELAY_MS),
        random.magnitude(1, 500),
      ];
      if (i >= faultCount || !kinds.has(kind)) continue;

      const injectOnNode = (
        node: QuorumNode | undefined,
        durationMs: number,
        applyFault: (node: QuorumNode) => void,
      ) => {
        if (node && injector.inject(kind, `!${node.name}.${i + 1}`, undefined, durationMs, node.name))
          applyFault(node);
      };
      const injectOnRandomNode = (
        durationMs: number,
        applyFault: (node: QuorumNode) => void,
        makesUnhealthy = true,
      ) => injectOnNode(chooseNode(nodeRoll, durationMs, makesUnhealthy), durationMs, applyFault);
      const restart = (dataOutcome: "kept" | "lost") =>
        injectOnRandomNode(downtimeMs + mendMs, ({ server }) => server.restart(downtimeMs, dataOutcome));
      const isolateNode = (node: QuorumNode, durationMs: number, phase: string) => {
        const faultId = `!${node.name}.${phase}.${kind}.${i + 1}`;
        if (injector.inject("isolate-server", faultId, undefined, durationMs, node.name))
          partitionNode(node, durationMs);
      };
      /**
       * Makes one server lose its data at the worst time:
       * 1. Isolates a minority of the servers, leaving the chosen one reachable.
       * 2. Makes the chosen server lose its data, during or just after that outage.
       * 3. Soon after the chosen server can vote again, isolates the servers that weren't affected by steps 1 and 2.
       */
      const planWorstCaseDataLoss = () => {
        const node = chooseNode(nodeRoll, dataLossDelayMs + shortDowntimeMs + mendMs, true);
        if (!node) return;
        const nodeIndex = nodes.indexOf(node);
        const otherNodes = [...nodes.slice(nodeIndex + 1), ...nodes.slice(0, nodeIndex)];
        const votingResumesAfterMs = dataLossDelayMs + shortDowntimeMs + mendMs;
        for (const otherNode of otherNodes.slice(0, maxUnhealthyNodes))
          isolateNode(otherNode, coinFlips[0] ? votingResumesAfterMs : dataLossDelayMs, "before");
        time.at(time.nowMs + dataLossDelayMs * 0.9, () => node.server.copy());
        time.at(time.nowMs + dataLossDelayMs, () =>
          injectOnNode(node, shortDowntimeMs + mendMs, ({ server }) =>
            server.restart(shortDowntimeMs, kind === "failover" ? "as copied" : "lost"),
          ),
        );
        time.at(time.nowMs + votingResumesAfterMs + ISOLATE_DELAY_MS, () => {
          for (const otherNode of otherNodes.slice(maxUnhealthyNodes))
            isolateNode(otherNode, stallDurationMs, "after");
        });
      };
      const faultActions: Record<(typeof NODE_FAULT_KINDS)[number], () => void> = {
        restart: () => restart("kept"),
        "lose-data": () => (usesWorstCaseDataLoss ? planWorstCaseDataLoss() : restart("lost")),
        failover() {
          if (usesWorstCaseDataLoss) return planWorstCaseDataLoss();
          const node = chooseNode(nodeRoll, replicaLagMs + downtimeMs + mendMs, true);
          node?.server.copy();
          time.at(time.nowMs + replicaLagMs, () =>
            injectOnNode(node, downtimeMs + mendMs, ({ server }) => server.restart(downtimeMs, "as copied")),
          );
        },
        "step-server-clock": () =>
          injectOnRandomNode(mendMs, ({ server }) =>
            server.stepClock(clockJumpsBackward ? -clockJumpMs : clockJumpMs),
          ),
        "out-of-memory": () =>
          injectOnRandomNode(downtimeMs, ({ server }) => server.fillMemory(downtimeMs), !majorityMayFail),
        "flush-scripts": () =>
          injectOnRandomNode(0, ({ server }) => server.command("SCRIPT", "FLUSH"), false),
        "pause-server": () =>
          injectOnRandomNode(
            stallDurationMs,
            ({ server }) => server.pause(stallDurationMs),
            !majorityMayFail,
          ),
        "slow-server": () =>
          injectOnRandomNode(
            stallDurationMs,
            ({ server }) => server.slowDown(extraLatencyMs, stallDurationMs),
            !majorityMayFail,
          ),
        "isolate-server": () =>
          injectOnRandomNode(
            stallDurationMs,
            (node) => {
              const allClients = [...clients.values()];
              const client = allClients[Math.floor((clientRoll - 0.5) * 2 * allClients.length)];
              if (clientRoll < 0.5 || !client) return partitionNode(node, stallDurationMs);
              for (const [i, network] of client.networks.entries())
                if (nodes[i] === node || (majorityMayFail && coinFlips[i]))
                  network.partition(stallDurationMs);
            },
            !majorityMayFail,
          ),
      };
      time.at(faultTimeMs, faultActions[kind]);
    }
  }
}
