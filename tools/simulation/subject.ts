import type { CheckOptions } from "../../packages/dev/testing/history/index.ts";
import type { Random, SimulatedClient, Simulation } from "../../packages/dev/testing/simulation/index.ts";
import type { AdoptOptions, Lease, LeaseJSON } from "../../packages/sdk/core/index.ts";
import type { Choice, Held, PrimitiveName } from "./primitives.ts";
import type { ClientRecorder, Recorder } from "./recorder.ts";
import type { Habits } from "./scenes.ts";

/** The lock that a run tests. */
export interface Subject {
  /** Settings of its checks, beside those of every lock. */
  readonly measures?: CheckOptions;
  connect(joining: Joining): Library;
  /** Records the server's state of each name after every change, and reports what is wrong with its keys. */
  watch(simulation: Simulation, recorder: Recorder): void;
}

export interface Joining {
  readonly client: SimulatedClient;
  readonly primitive: PrimitiveName;
  /** Random numbers for the client's settings. */
  readonly random: Random;
  readonly record: ClientRecorder;
}

/** The lock library of one client. */
export interface Library {
  /** Selects a caller's next request at random. */
  choose(habits: Habits, random: Random): Choice;
  adopt?(json: LeaseJSON, options: AdoptOptions): Lease;
  /** Asks for the lease's name in another namespace, within that lease. */
  nestElsewhere?(held: Held): Promise<Lease>;
  /** Writes a value through a guard. */
  write?(held: Held, value: string): Promise<unknown>;
  /** Closes the client, and continues with a new one. */
  restart?(): Promise<void>;
}
