import type { Random } from "../random.ts";
import { DISASTERS, type Disaster, type FaultKind, type Injector } from "./faults.ts";
import type { Machine } from "./machine.ts";
import type { Network } from "./network.ts";
import type { SimulatedServer } from "./server.ts";
import type { VirtualTime } from "./virtual-time.ts";

export interface Scene {
  readonly kinds: ReadonlySet<FaultKind>;
  readonly random: Random;
  readonly faultsMs: number;
  readonly time: VirtualTime;
  /** Undefined with multiple servers, whose faults are planned separately. */
  readonly server: SimulatedServer | undefined;
  readonly injector: Injector;
  readonly clients: ReadonlyMap<string, StruckClient>;
}

export interface StruckClient {
  readonly machine: Machine;
  readonly networks: readonly Network[];
}

const MAX_OF_A_KIND = 4;
const MAX_DOWN_MS = 2000;
const MAX_STANDSTILL_MS = 20_000;
const MAX_STEP_MS = 60_000;
const MAX_LAG_MS = 1000;
/**
 * How long clients may take to notice a server clock change. A client notices it in its next response, and every waiter
 * polls at least every 30 s.
 */
const STEP_NOTICED_AFTER_MS = 40_000;
const SERVER_STEP_MS = [1000, 10_000] as const;

const onStreams =
  (what: "cut" | "stall") =>
  ({ networks }: StruckClient) => {
    for (const { streams } of networks) streams[what]();
  };

/** Each disaster picks from the clients that are running when it happens. */
export function planDisasters({ kinds, random, faultsMs, time, server, injector, clients }: Scene): void {
  // Exclude the combinations that no lock can survive: a server that loses fencing tokens while its clock goes
  // backward, and a machine with both clocks wrong.
  const forgets = kinds.has("lose-data") || kinds.has("failover");
  const suspends = kinds.has("suspend");

  for (const kind of Object.keys(DISASTERS) as Disaster[]) {
    const times = random.whole(1, MAX_OF_A_KIND);
    for (let i = 0; i < MAX_OF_A_KIND; i++) {
      const atMs = random.between(0, faultsMs);
      const chosen = random.between(0, 1);
      const standstillMs = random.magnitude(20, MAX_STANDSTILL_MS);
      const downMs = random.magnitude(1, MAX_DOWN_MS);
      const lagMs = random.magnitude(1, MAX_LAG_MS);
      const stepMs = random.magnitude(1, MAX_STEP_MS);
      const serverStepMs = random.magnitude(...SERVER_STEP_MS);
      const back = random.chance(0.5);
      if (i >= times || !kinds.has(kind)) continue;
      const id = `!${i + 1}`;

      const someClient = (strike: (client: StruckClient) => void, lastsMs?: number) => {
        const running = [...clients].filter(([, { machine }]) => machine.state === "running");
        const [name, client] = running[Math.floor(chosen * running.length)] ?? [];
        if (client && injector.inject(kind, id, name, lastsMs)) strike(client);
      };
      const theServer = (strike: (server: SimulatedServer) => void, lastsMs?: number) => {
        if (server && injector.inject(kind, id, undefined, lastsMs)) strike(server);
      };
      const strikes: Record<Disaster, () => void> = {
        "cut-stream": () => someClient(onStreams("cut")),
        "stall-stream": () => someClient(onStreams("stall")),
        partition: () =>
          someClient(({ networks }) => {
            for (const network of networks) network.partition(standstillMs);
          }, standstillMs),
        freeze: () => someClient(({ machine }) => machine.freeze(standstillMs, false), standstillMs),
        suspend: () => someClient(({ machine }) => machine.freeze(standstillMs, true), standstillMs),
        kill: () => {
          const others = [...clients.values()].filter(({ machine }) => machine.state !== "dead");
          if (others.length > 1)
            someClient((client) => {
              onStreams("cut")(client);
              client.machine.kill();
            }, Number.POSITIVE_INFINITY);
        },
        "step-clock": () =>
          someClient(({ machine }) => machine.stepWall(back && !suspends ? -stepMs : stepMs)),
        "flush-scripts": () => theServer((one) => one.command("SCRIPT", "FLUSH")),
        restart: () => theServer((one) => one.restart(downMs, "kept"), downMs),
        "lose-data": () => theServer((one) => one.restart(downMs, "lost"), downMs),
        failover() {
          server?.copy();
          time.at(time.nowMs + lagMs, () => theServer((one) => one.restart(downMs, "as copied"), downMs));
        },
        "step-server-clock": () =>
          theServer(
            (one) => one.stepClock(back && !forgets ? -serverStepMs : serverStepMs),
            STEP_NOTICED_AFTER_MS,
          ),
        "out-of-memory": () => theServer((one) => one.fillMemory(downMs), downMs),
      };
      time.at(atMs, strikes[kind]);
    }
  }
}
