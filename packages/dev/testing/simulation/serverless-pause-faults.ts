import type { Random } from "../seeded-random.ts";
import type { TargetClient } from "./fault-plan.ts";
import type { FaultInjector, PlatformFault } from "./faults.ts";

/** Where a client runs: a standalone process, a deployed Cloudflare Worker, or AWS Lambda. */
export type Platform = "server" | "worker" | "lambda";

const FAULT_BY_PLATFORM: Partial<Record<Platform, PlatformFault>> = {
  worker: "compute",
  lambda: "freeze-idle",
};
const PAUSE_RANGE_MS = [1000, 30_000] as const;
/** A freeze at least this long drops the client's event streams. */
const DROP_STREAMS_AFTER_MS = 3000;

/** Creates `SimulatedClient.pause`. */
export function createPause(
  name: string,
  platform: Platform,
  { machine, networks }: TargetClient,
  random: Random,
  injector: FaultInjector,
): () => Promise<boolean> {
  const faultKind = FAULT_BY_PLATFORM[platform];
  let pauseCount = 0;
  return async () => {
    if (!faultKind || machine.state !== "running") return false;
    const [faultRoll, pauseMs, faultId] = [
      random.between(0, 1),
      random.magnitude(...PAUSE_RANGE_MS),
      `${name}#${++pauseCount}`,
    ];
    // Pauses are rarer than messages, so use the square root of the per-message rate to raise the chance of a fault.
    if (
      faultRoll >= Math.sqrt(injector.rate(faultKind)) ||
      !injector.inject(faultKind, faultId, name, pauseMs)
    )
      return false;
    if (faultKind === "freeze-idle" && pauseMs >= DROP_STREAMS_AFTER_MS)
      for (const { streams } of networks) streams.drop();
    await machine.block(pauseMs);
    return true;
  };
}
