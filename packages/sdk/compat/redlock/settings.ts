import { invalid } from "../../core/errors.ts";
import { checkKnown } from "../../core/validate-arguments.ts";
import { checkAtLeast, checkDelay, totalRetryMs } from "../normalize-arguments.ts";

/** Redlock settings, with the original's defaults. */
export interface Settings {
  /**
   * Clock drift as a fraction of the duration. Holdfast always allows for 0.01, the default. Smaller values have no
   * effect, and larger values are rejected.
   */
  readonly driftFactor: number;
  /**
   * The number of retries, or -1 or `Infinity` for unlimited. Default: 10. With one client, `acquire` instead waits in
   * the queue for `retryCount * retryDelay`, and retries for that long if the server is down.
   */
  readonly retryCount: number;
  /** Milliseconds between attempts. Default: 200. */
  readonly retryDelay: number;
  /** Maximum random offset added to or subtracted from the delay, in milliseconds. Default: 100. */
  readonly retryJitter: number;
  /** Accepted but ignored, because `using` renews long before a lock expires. */
  readonly automaticExtensionThreshold: number;
}

const DEFAULTS: Settings = {
  driftFactor: 0.01,
  retryCount: 10,
  retryDelay: 200,
  retryJitter: 100,
  automaticExtensionThreshold: 500,
};

/** @throws HoldfastError `invalid-argument` for an invalid setting. */
export function parseSettings(
  inputSettings: Partial<Settings> = {},
  defaults: Settings = DEFAULTS,
): Settings {
  checkKnown(inputSettings, Object.keys(DEFAULTS), "setting");
  const definedSettings = Object.entries(inputSettings).filter(
    ([, value]) => value !== undefined && value !== null,
  );
  const settings = { ...defaults, ...Object.fromEntries(definedSettings) } as Settings;
  checkAtLeast("retryCount", settings.retryCount, -1);
  checkDelay("retryDelay", settings.retryDelay);
  checkDelay("retryJitter", settings.retryJitter);
  if (!(settings.driftFactor >= 0 && settings.driftFactor <= 0.01))
    throw invalid("driftFactor must be from 0 to 0.01: Holdfast already allows for 1% clock drift.");
  return settings;
}

export function totalWaitMs({ retryCount, retryDelay }: Settings): number {
  return totalRetryMs(retryCount === -1 ? Number.POSITIVE_INFINITY : retryCount, retryDelay);
}

/** Adds jitter so colliding clients don't retry simultaneously. */
export function retryPauseMs({ retryDelay, retryJitter }: Settings, randomFraction: number): number {
  return Math.max(0, retryDelay + (randomFraction * 2 - 1) * retryJitter);
}
