import type { Random, SimulatedClient, VirtualTime } from "../../packages/dev/testing/simulation/index.ts";
import type { ClientRecorder } from "./history-recorder.ts";
import type { Library } from "./lock-implementation.ts";
import type { CallerBehavior } from "./scenarios.ts";

/** A client and the library instance its callers share. */
export interface Process {
  readonly client: SimulatedClient;
  readonly library: Library;
  readonly record: ClientRecorder;
}

/** One sequence of operations in a process. */
export interface Caller extends Process {
  readonly behavior: CallerBehavior;
  readonly random: Random;
  /** Simulated time, free of clock errors. */
  readonly time: VirtualTime;
  /** Processes this caller can hand a lease to. */
  readonly peers: readonly Process[];
  /** Runs work concurrently with the callers. An error fails the run. */
  spawn(process: Process, task: () => Promise<void>): void;
  /** True once no new operations may start. */
  done(): boolean;
}

export function sleep({ client }: Pick<Process, "client">, ms: number): Promise<void> {
  return new Promise((resolve) => void client.clock.setTimeout(resolve, Math.max(ms, 0)));
}
