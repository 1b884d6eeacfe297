import type { CheckOptions } from "../../packages/dev/testing/history/index.ts";
import type { Random, SimulatedClient, Simulation } from "../../packages/dev/testing/simulation/index.ts";
import type { AdoptOptions, Lease, LeaseJSON } from "../../packages/sdk/core/index.ts";
import type { Choice, Held, PrimitiveName } from "./primitives.ts";
import type { ClientRecorder, Recorder } from "./recorder.ts";
import type { Habits } from "./scenarios.ts";

/** The lock implementation under test. */
export interface Subject {
  /** Additional checker options for this implementation. */
  readonly measures?: CheckOptions;
  connect(joining: Joining): Library;
  /** Records each lock's server state after every change and reports problems with its keys. */
  watch(simulation: Simulation, recorder: Recorder): void;
}

export interface Joining {
  readonly client: SimulatedClient;
  readonly primitive: PrimitiveName;
  /** Random numbers for the client's settings. */
  readonly random: Random;
  readonly record: ClientRecorder;
}

/** One client's lock library. */
export interface Library {
  /** Selects a caller's next request at random. */
  choose(habits: Habits, random: Random): Choice;
  adopt?(json: LeaseJSON, options: AdoptOptions): Lease;
  /** Requests the same lock name in another namespace, nested within the lease. */
  nestElsewhere?(held: Held): Promise<Lease>;
  /** Writes a value through a guard. */
  write?(held: Held, value: string): Promise<unknown>;
  /** Closes the client and replaces it with a new one. */
  restart?(): Promise<void>;
}
