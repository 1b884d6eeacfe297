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
const MAX_DOWNTIME_MS = 2000;
const MAX_STALL_MS = 20_000;
const MAX_CLOCK_JUMP_MS = 60_000;
const MAX_REPLICA_LAG_MS = 1000;
/**
 * How long clients may take to notice a server clock change. A client notices it in its next response, and every waiter
 * polls at least every 30 s.
 */
const CLOCK_JUMP_DETECTION_MS = 40_000;
const SERVER_CLOCK_JUMP_RANGE_MS = [1000, 10_000] as const;

const createStreamFault =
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
      // Draw first, so disabling one fault doesn't shift the others.
      const faultTimeMs = random.between(0, faultsMs);
      const clientRoll = random.between(0, 1);
      const stallDurationMs = random.magnitude(20, MAX_STALL_MS);
      const downtimeMs = random.magnitude(1, MAX_DOWNTIME_MS);
      const replicaLagMs = random.magnitude(1, MAX_REPLICA_LAG_MS);
      const clockJumpMs = random.magnitude(1, MAX_CLOCK_JUMP_MS);
      const serverClockJumpMs = random.magnitude(...SERVER_CLOCK_JUMP_RANGE_MS);
      const clockJumpsBackward = random.chance(0.5);
      if (i >= faultCount || !kinds.has(kind)) continue;
      const faultId = `!${i + 1}`;

      const injectClientFault = (applyFault: (client: TargetClient) => void, durationMs?: number) => {
        const runningClients = [...clients].filter(([, { machine }]) => machine.state === "running");
        const [name, client] = runningClients[Math.floor(clientRoll * runningClients.length)] ?? [];
        if (client && injector.inject(kind, faultId, name, durationMs)) applyFault(client);
      };
      const injectServerFault = (applyFault: (server: SimulatedServer) => void, durationMs?: number) => {
        if (server && injector.inject(kind, faultId, undefined, durationMs)) applyFault(server);
      };
      const freezeClient = ({ clockStops }: { clockStops: boolean }) =>
        injectClientFault(({ machine }) => machine.freeze(stallDurationMs, clockStops), stallDurationMs);
      const faultActions: Record<Disaster, () => void> = {
        "cut-stream": () => injectClientFault(createStreamFault("cut")),
        "stall-stream": () => injectClientFault(createStreamFault("stall")),
        partition: () =>
          injectClientFault(({ networks }) => {
            for (const network of networks) network.partition(stallDurationMs);
          }, stallDurationMs),
        freeze: () => freezeClient({ clockStops: false }),
        suspend: () => freezeClient({ clockStops: true }),
        kill: () => {
          const liveClients = [...clients.values()].filter(({ machine }) => machine.state !== "dead");
          if (liveClients.length > 1)
            injectClientFault((client) => {
              createStreamFault("cut")(client);
              client.machine.kill();
            }, Number.POSITIVE_INFINITY);
        },
        "step-clock": () =>
          injectClientFault(({ machine }) =>
            machine.stepWall(clockJumpsBackward && !maySuspend ? -clockJumpMs : clockJumpMs),
          ),
        "flush-scripts": () => injectServerFault((targetServer) => targetServer.command("SCRIPT", "FLUSH")),
        restart: () =>
          injectServerFault((targetServer) => targetServer.restart(downtimeMs, "kept"), downtimeMs),
        "lose-data": () =>
          injectServerFault((targetServer) => targetServer.restart(downtimeMs, "lost"), downtimeMs),
        failover() {
          server?.copy();
          time.at(time.nowMs + replicaLagMs, () =>
            injectServerFault((targetServer) => targetServer.restart(downtimeMs, "as copied"), downtimeMs),
          );
        },
        "step-server-clock": () =>
          injectServerFault(
            (targetServer) =>
              targetServer.stepClock(
                clockJumpsBackward && !mayLoseData ? -serverClockJumpMs : serverClockJumpMs,
              ),
            CLOCK_JUMP_DETECTION_MS,
          ),
        "out-of-memory": () =>
          injectServerFault((targetServer) => targetServer.fillMemory(downtimeMs), downtimeMs),
      };
      time.at(faultTimeMs, faultActions[kind]);
    }
  }
}
