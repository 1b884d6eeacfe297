import type { CheckOptions } from "../../packages/dev/testing/history/index.ts";
import type { Random, SimulatedClient, Simulation } from "../../packages/dev/testing/simulation/index.ts";
import type { AdoptOptions, Lease, LeaseJSON } from "../../packages/sdk/core/index.ts";
import type { ClientRecorder, Recorder } from "./history-recorder.ts";
import type { HeldLease, LockRequest, PrimitiveName } from "./requests-by-lock-kind.ts";
import type { CallerBehavior } from "./scenarios.ts";

/** The lock implementation under test. */
export interface LockImplementation {
  /** Additional checker options for this implementation. */
  readonly checkOptions?: CheckOptions;
  connect(context: ClientContext): Library;
  /** Records each lock's server state after every change and reports problems with its keys. */
  watch(simulation: Simulation, recorder: Recorder): void;
}

export interface ClientContext {
  readonly client: SimulatedClient;
  readonly primitive: PrimitiveName;
  /** Random numbers for the client's settings. */
  readonly random: Random;
  readonly record: ClientRecorder;
}

/** One client's lock library. */
export interface Library {
  /** Selects a caller's next request at random. */
  choose(behavior: CallerBehavior, random: Random): LockRequest;
  adopt?(json: LeaseJSON, options: AdoptOptions): Lease;
  /** Requests the same lock name in another namespace, nested within the lease. */
  nestInOtherNamespace?(held: HeldLease): Promise<Lease>;
  /** Writes a value through a guard. */
  write?(held: HeldLease, value: string): Promise<unknown>;
  /** Closes the client and replaces it with a new one. */
  restart?(): Promise<void>;
}
