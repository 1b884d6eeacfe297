import type { Random } from "../seeded-random.ts";
import type { Machine } from "./client-machine.ts";
import { DISASTERS, type Disaster, type FaultInjector, type FaultKind } from "./faults.ts";
import type { Network } from "./network.ts";
import type { SimulatedServer } from "./simulated-redis.ts";
import type { VirtualTime } from "./virtual-time.ts";

export interface FaultPlanContext {
  readonly kinds: ReadonlySet<FaultKind>;
  readonly random: Random;
  readonly faultsMs: number;
  readonly time: VirtualTime;
  /** Undefined with multiple servers, whose faults are planned separately. */
  readonly server: SimulatedServer | undefined;
  readonly injector: FaultInjector;
  readonly clients: ReadonlyMap<string, TargetClient>;
}

export interface TargetClient {
  readonly machine: Machine;
  readonly networks: readonly Network[];
}

const MAX_FAULTS_PER_KIND = 4;
const MAX_DOWN_MS = 2000;
const MAX_STALL_MS = 20_000;
const MAX_CLOCK_STEP_MS = 60_000;
const MAX_REPLICA_LAG_MS = 1000;
/**
 * How long clients may take to notice a server clock change. A client notices it in its next response, and every waiter
 * polls at least every 30 s.
 */
const CLOCK_STEP_DETECTION_MS = 40_000;
const SERVER_CLOCK_STEP_MS = [1000, 10_000] as const;

const streamFault =
  (action: "cut" | "stall") =>
  ({ networks }: TargetClient) => {
    for (const { streams } of networks) streams[action]();
  };

/** Each disaster picks from the clients that are running when it happens. */
export function planFaults({
  kinds,
  random,
  faultsMs,
  time,
  server,
  injector,
  clients,
}: FaultPlanContext): void {
  // Exclude the combinations that no lock can survive: a server that loses fencing tokens while its clock goes
  // backward, and a machine with both clocks wrong.
  const mayLoseData = kinds.has("lose-data") || kinds.has("failover");
  const maySuspend = kinds.has("suspend");

  for (const kind of Object.keys(DISASTERS) as Disaster[]) {
    const faultCount = random.whole(1, MAX_FAULTS_PER_KIND);
    for (let i = 0; i < MAX_FAULTS_PER_KIND; i++) {
      const atMs = random.between(0, faultsMs);
      const clientRoll = random.between(0, 1);
      const stallMs = random.magnitude(20, MAX_STALL_MS);
      const downMs = random.magnitude(1, MAX_DOWN_MS);
      const replicaLagMs = random.magnitude(1, MAX_REPLICA_LAG_MS);
      const clockStepMs = random.magnitude(1, MAX_CLOCK_STEP_MS);
      const serverClockStepMs = random.magnitude(...SERVER_CLOCK_STEP_MS);
      const stepsBackward = random.chance(0.5);
      if (i >= faultCount || !kinds.has(kind)) continue;
      const id = `!${i + 1}`;

      const injectClientFault = (applyFault: (client: TargetClient) => void, durationMs?: number) => {
        const runningClients = [...clients].filter(([, { machine }]) => machine.state === "running");
        const [name, client] = runningClients[Math.floor(clientRoll * runningClients.length)] ?? [];
        if (client && injector.inject(kind, id, name, durationMs)) applyFault(client);
      };
      const injectServerFault = (applyFault: (server: SimulatedServer) => void, durationMs?: number) => {
        if (server && injector.inject(kind, id, undefined, durationMs)) applyFault(server);
      };
      const faultActions: Record<Disaster, () => void> = {
        "cut-stream": () => injectClientFault(streamFault("cut")),
        "stall-stream": () => injectClientFault(streamFault("stall")),
        partition: () =>
          injectClientFault(({ networks }) => {
            for (const network of networks) network.partition(stallMs);
          }, stallMs),
        freeze: () => injectClientFault(({ machine }) => machine.freeze(stallMs, false), stallMs),
        suspend: () => injectClientFault(({ machine }) => machine.freeze(stallMs, true), stallMs),
        kill: () => {
          const liveClients = [...clients.values()].filter(({ machine }) => machine.state !== "dead");
          if (liveClients.length > 1)
            injectClientFault((client) => {
              streamFault("cut")(client);
              client.machine.kill();
            }, Number.POSITIVE_INFINITY);
        },
        "step-clock": () =>
          injectClientFault(({ machine }) =>
            machine.stepWall(stepsBackward && !maySuspend ? -clockStepMs : clockStepMs),
          ),
        "flush-scripts": () => injectServerFault((target) => target.command("SCRIPT", "FLUSH")),
        restart: () => injectServerFault((target) => target.restart(downMs, "kept"), downMs),
        "lose-data": () => injectServerFault((target) => target.restart(downMs, "lost"), downMs),
        failover() {
          server?.copy();
          time.at(time.nowMs + replicaLagMs, () =>
            injectServerFault((target) => target.restart(downMs, "as copied"), downMs),
          );
        },
        "step-server-clock": () =>
          injectServerFault(
            (target) =>
              target.stepClock(stepsBackward && !mayLoseData ? -serverClockStepMs : serverClockStepMs),
            CLOCK_STEP_DETECTION_MS,
          ),
        "out-of-memory": () => injectServerFault((target) => target.fillMemory(downMs), downMs),
      };
      time.at(atMs, faultActions[kind]);
    }
  }
}
