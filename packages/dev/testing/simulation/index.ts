export { createRandom, type Random } from "../seeded-random.ts";
export type { Planned } from "../timed-event-queue.ts";
export type { Machine } from "./client-machine.ts";
export {
  DISASTERS,
  type Disaster,
  FAULT_KINDS,
  type FaultKind,
  type InjectedFault,
  NETWORK_FAULTS,
  type NetworkFault,
  NODE_FAULTS,
  type NodeFault,
  SCRIPT_FAULTS,
  type ScriptFault,
} from "./faults.ts";
export type { ServerReply } from "./in-process-valkey.ts";
export type { CommandListener, Look, ServerAnswer, SimulatedServer } from "./simulated-redis.ts";
export {
  type NodesOptions,
  type SimulatedClient,
  type Simulation,
  type SimulationOptions,
  startSimulation,
} from "./simulation.ts";
export type { VirtualTime } from "./virtual-time.ts";
