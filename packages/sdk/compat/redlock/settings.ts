import { checkKnown } from "../../core/check.ts";
import { invalid } from "../../core/errors.ts";
import { checkAtLeast, checkDelay, retriesMs } from "../arguments.ts";

/** The original's settings with its defaults. */
export interface Settings {
  /**
   * Clock drift as a fraction of the duration. Holdfast always allows for 0.01, the default: a smaller value has no
   * effect, a larger one is refused.
   */
  readonly driftFactor: number;
  /**
   * The number of retries; -1 or `Infinity` for no limit. Default 10. With one client, `acquire` waits in the queue for
   * `retryCount * retryDelay` instead, and retries for that long if the server is down.
   */
  readonly retryCount: number;
  /** Milliseconds between tries. Default 200. */
  readonly retryDelay: number;
  /** The largest random change of the delay in either direction, in milliseconds. Default 100. */
  readonly retryJitter: number;
  /** Accepted but not used: `using` renews long before a lock expires. */
  readonly automaticExtensionThreshold: number;
}

const DEFAULTS: Settings = {
  driftFactor: 0.01,
  retryCount: 10,
  retryDelay: 200,
  retryJitter: 100,
  automaticExtensionThreshold: 500,
};

/** @throws HoldfastError `invalid-argument` for a setting that cannot work. */
export function parseSettings(given: Partial<Settings> = {}, otherwise: Settings = DEFAULTS): Settings {
  checkKnown(given, Object.keys(DEFAULTS), "setting");
  const defined = Object.entries(given).filter(([, value]) => value !== undefined && value !== null);
  const settings = { ...otherwise, ...Object.fromEntries(defined) } as Settings;
  checkAtLeast("retryCount", settings.retryCount, -1);
  checkDelay("retryDelay", settings.retryDelay);
  checkDelay("retryJitter", settings.retryJitter);
  if (!(settings.driftFactor >= 0 && settings.driftFactor <= 0.01))
    throw invalid("driftFactor must be from 0 to 0.01: Holdfast allows for clock rates that differ by 1 %.");
  return settings;
}

/** The duration of all retries, which is how long a waiter stays in the queue. */
export function totalWaitMs({ retryCount, retryDelay }: Settings): number {
  return retriesMs(retryCount === -1 ? Number.POSITIVE_INFINITY : retryCount, retryDelay);
}

/** The pause before the next try. Randomized, so that two clients that collided do not retry together. */
export function retryPauseMs({ retryDelay, retryJitter }: Settings, chance: number): number {
  return Math.max(0, retryDelay + (chance * 2 - 1) * retryJitter);
}
