import type { Scene } from "./fault-plan.ts";
import type { SimulatedServer } from "./server.ts";

export interface Node {
  readonly name: string;
  readonly server: SimulatedServer;
}

interface NodeScene extends Omit<Scene, "server"> {
  /** How long a restarted node is considered unhealthy. */
  readonly mendMs: number;
  /** In the same order as each client's networks. */
  readonly nodes: readonly Node[];
}

/** The order determines the random choices, so add new kinds at the end. */
const KINDS = [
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
const MAX_OF_A_KIND = 4;
const MAX_DOWN_MS = 40_000;
const MAX_STANDSTILL_MS = 15_000;
const MAX_LAG_MS = 1000;
const MAX_PLOT_MS = 5000;
const SHORTLY_MS = 300;
const MAX_SLOW_MS = 3000;
const STEP_MS = [1000, 20_000] as const;

/**
 * At any time, at most a minority of the servers have lost data or can't vote, because a quorum can't tolerate more. In
 * most runs, additional servers may be unreachable, which only delays clients.
 */
export function planNodeDisasters(scene: NodeScene): void {
  const { kinds, random, faultsMs, mendMs, time, nodes, injector, clients } = scene;
  const most = Math.ceil(nodes.length / 2) - 1;
  const reckless = random.chance(0.7);
  // Make a server lose its data at the worst time: when exactly a majority is reachable.
  const plots = reckless && kinds.has("isolate-server");
  const brokenUntil = new Map<string, number>();

  /**
   * Pass `counts` if the fault makes the node unhealthy. Once `most` nodes are unhealthy, such a fault goes to one of
   * those nodes, so the majority stays healthy.
   */
  function choose(chosen: number, lastsMs: number, counts: boolean): Node | undefined {
    const broken = nodes.filter(({ name }) => (brokenUntil.get(name) ?? 0) > time.nowMs);
    const candidates = counts && broken.length >= most ? broken : nodes;
    const node = candidates[Math.floor(chosen * candidates.length)];
    if (node && counts)
      brokenUntil.set(node.name, Math.max(brokenUntil.get(node.name) ?? 0, time.nowMs + lastsMs));
    return node;
  }

  const cutOff = (node: Node, forMs: number) => {
    for (const { networks } of clients.values()) networks[nodes.indexOf(node)]?.partition(forMs);
  };

  for (const kind of KINDS) {
    const times = random.whole(1, MAX_OF_A_KIND);
    for (let i = 0; i < MAX_OF_A_KIND; i++) {
      const atMs = random.between(0, faultsMs);
      const [chosen, whom] = [random.between(0, 1), random.between(0, 1)];
      const standstillMs = random.magnitude(100, MAX_STANDSTILL_MS);
      const downMs = random.magnitude(1, MAX_DOWN_MS);
      const lagMs = random.magnitude(1, MAX_LAG_MS);
      const slowMs = random.magnitude(20, MAX_SLOW_MS);
      const stepMs = random.magnitude(...STEP_MS);
      const back = random.chance(0.5);
      const too = nodes.map(() => random.chance(0.5));
      const [beforeMs, soonMs] = [random.magnitude(500, MAX_PLOT_MS), random.magnitude(1, 500)];
      if (i >= times || !kinds.has(kind)) continue;

      const inject = (node: Node | undefined, lastsMs: number, strike: (node: Node) => void) => {
        if (node && injector.inject(kind, `!${node.name}.${i + 1}`, undefined, lastsMs, node.name))
          strike(node);
      };
      const someNode = (lastsMs: number, strike: (node: Node) => void, counts = true) =>
        inject(choose(chosen, lastsMs, counts), lastsMs, strike);
      const restart = (data: "kept" | "lost") =>
        someNode(downMs + mendMs, ({ server }) => server.restart(downMs, data));
      const isolate = (node: Node, forMs: number, when: string) => {
        const id = `!${node.name}.${when}.${kind}.${i + 1}`;
        if (injector.inject("isolate-server", id, undefined, forMs, node.name)) cutOff(node, forMs);
      };
      /**
       * Makes one server lose its data at the worst time:
       * 1. Isolates a minority of the servers, leaving the chosen one reachable.
       * 2. Makes the chosen server lose its data, during or just after that outage.
       * 3. Soon after the chosen server can vote again, isolates the servers that weren't affected by steps 1 and 2.
       */
      const plot = () => {
        const node = choose(chosen, beforeMs + soonMs + mendMs, true);
        if (!node) return;
        const at = nodes.indexOf(node);
        const others = [...nodes.slice(at + 1), ...nodes.slice(0, at)];
        const votesAfterMs = beforeMs + soonMs + mendMs;
        for (const other of others.slice(0, most)) isolate(other, too[0] ? votesAfterMs : beforeMs, "before");
        time.at(time.nowMs + beforeMs * 0.9, () => node.server.copy());
        time.at(time.nowMs + beforeMs, () =>
          inject(node, soonMs + mendMs, ({ server }) =>
            server.restart(soonMs, kind === "failover" ? "as copied" : "lost"),
          ),
        );
        time.at(time.nowMs + votesAfterMs + SHORTLY_MS, () => {
          for (const other of others.slice(most)) isolate(other, standstillMs, "after");
        });
      };
      const strikes: Record<(typeof KINDS)[number], () => void> = {
        restart: () => restart("kept"),
        "lose-data": () => (plots ? plot() : restart("lost")),
        failover() {
          if (plots) return plot();
          const node = choose(chosen, lagMs + downMs + mendMs, true);
          node?.server.copy();
          time.at(time.nowMs + lagMs, () =>
            inject(node, downMs + mendMs, ({ server }) => server.restart(downMs, "as copied")),
          );
        },
        "step-server-clock": () =>
          someNode(mendMs, ({ server }) => server.stepClock(back ? -stepMs : stepMs)),
        "out-of-memory": () => someNode(downMs, ({ server }) => server.fillMemory(downMs), !reckless),
        "flush-scripts": () => someNode(0, ({ server }) => server.command("SCRIPT", "FLUSH"), false),
        "pause-server": () => someNode(standstillMs, ({ server }) => server.pause(standstillMs), !reckless),
        "slow-server": () =>
          someNode(standstillMs, ({ server }) => server.slowDown(slowMs, standstillMs), !reckless),
        "isolate-server": () =>
          someNode(
            standstillMs,
            (node) => {
              const all = [...clients.values()];
              const one = all[Math.floor((whom - 0.5) * 2 * all.length)];
              if (whom < 0.5 || !one) return cutOff(node, standstillMs);
              for (const [i, network] of one.networks.entries())
                if (nodes[i] === node || (reckless && too[i])) network.partition(standstillMs);
            },
            !reckless,
          ),
      };
      time.at(atMs, strikes[kind]);
    }
  }
}
