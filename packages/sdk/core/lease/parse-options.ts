import {
  DAY_MS,
  MAX_CLAIM_MS,
  MAX_WAIT_MS,
  MAX_WAITERS,
  MIN_CLAIM_MS,
  MIN_TTL_MS,
  TOKEN_PATTERN,
} from "../argument-limits.ts";
import type { LeaseCommands } from "../commands/lease-commands.ts";
import { invalid } from "../errors.ts";
import type { Json } from "../types.ts";
import {
  checkFlag,
  checkKnown,
  checkMetadata,
  checkMs,
  checkSignal,
  checkWhole,
} from "../validate-arguments.ts";
import {
  type AcquireOptions,
  DEFAULT_OPTION_NAMES,
  type DefaultOptions,
  type ReleaseMode,
  type Renewal,
  type TryAcquireOptions,
} from "./acquire-options.ts";
import {
  DEFAULT_MAX_HOLD_KEY,
  type InternalAcquireOptions,
  IS_TTL_DEFAULT_KEY,
  RETRY_WINDOW_KEY,
  type RetryWindow,
  WILL_RELEASE_KEY,
} from "./internal-options.ts";
import type { Lease } from "./lease.ts";

/**
 * Validates each option and applies its default. Add new options here and document them in {@link AcquireOptions}.
 *
 * @internal
 */
export const OPTIONS = {
  ttlMs: (input: unknown = 30_000): number => checkTtl(input),
  /** Rounds down and clamps to 0, because the time remaining until a deadline can be fractional or negative. */
  waitMs(input: unknown = 10_000): number {
    if (input === Number.POSITIVE_INFINITY) return input;
    const roundedWaitMs = typeof input === "number" ? Math.max(Math.floor(input), 0) : input;
    return checkMs("waitMs", roundedWaitMs, 0, MAX_WAIT_MS, " or Infinity");
  },
  /** Validated in `parseOptions`, because the default depends on the call. */
  renew: (input?: unknown): Renewal | undefined => input as Renewal | undefined,
  lockDelayMs: (input: unknown = 0): number => checkMs("lockDelayMs", input, 0, DAY_MS),
  fair: (input: unknown = true): boolean => checkFlag("fair", input),
  /** 0 means unlimited. */
  maxWaiters: (input?: unknown): number =>
    input === undefined ? 0 : checkWhole("maxWaiters", input, 1, MAX_WAITERS),
  maxRequests: (input?: unknown): number =>
    input === undefined ? Number.POSITIVE_INFINITY : checkWhole("maxRequests", input, 2, 1_000_000),
  claimMs: (input: unknown = 2000): number => checkMs("claimMs", input, MIN_CLAIM_MS, MAX_CLAIM_MS),
  signal: (input?: unknown): AbortSignal | undefined => checkSignal(input),
  metadata: (input?: unknown): Json | undefined => input as Json | undefined,
  attemptId(input?: unknown): string | undefined {
    if (input === undefined || (typeof input === "string" && TOKEN_PATTERN.test(input))) return input;
    throw invalid("attemptId must be 8 to 128 characters from A-Z a-z 0-9 _ . : -");
  },
  /** Validated later, in `reentrant-lease.ts`. */
  within: (input?: unknown): Lease | undefined => input as Lease | undefined,
  steal: (input: unknown = false): boolean => checkFlag("steal", input),
  onPlace(input?: unknown): AcquireOptions["onPlace"] {
    if (input === undefined || typeof input === "function") return input as AcquireOptions["onPlace"];
    throw invalid("onPlace must be a function.");
  },
};

/** The options that `acquire` has and `tryAcquire` doesn't. `true` means `tryAcquire` rejects the option. */
const WAIT_ONLY_OPTIONS: Readonly<Record<Exclude<keyof AcquireOptions, keyof TryAcquireOptions>, boolean>> = {
  waitMs: true,
  maxWaiters: true,
  maxRequests: true,
  steal: true,
  onPlace: true,
  fair: false,
  claimMs: false,
};

/** @throws HoldfastError `invalid-argument` if an option only applies to calls that wait. */
export function checkTryAcquireOptions(options: object): void {
  for (const [option, isUnsupported] of Object.entries(WAIT_ONLY_OPTIONS))
    if (isUnsupported && option in options)
      throw invalid(`tryAcquire doesn't wait; use acquire() for "${option}".`);
}

const KNOWN_OPTIONS = Object.keys(OPTIONS) as (keyof AcquireOptions)[];

/** @internal Validated options with defaults applied. */
export type ParsedOptions = {
  readonly [Name in keyof typeof OPTIONS]: ReturnType<(typeof OPTIONS)[Name]>;
} & {
  /** 0 disables renewal. */
  readonly maxHoldMs: number;
  /** See `LeaseState.isRenewalImplicit`. */
  readonly isRenewalImplicit: boolean;
  /** Whether the caller chose no TTL, so a lock service's limit may lower it. */
  readonly isTtlDefault: boolean;
  readonly metadataJson: string;
  /** A prefix for the attempt ID. It shows operators that a long-held lock belongs to a leader and wasn't leaked. */
  readonly purpose?: "election";
  /** Replaces the command for each acquire request in this call, so the same request can also do other work. */
  readonly sendAcquire?: LeaseCommands["acquire"];
  readonly cancelFailedAcquire?: CancelFailedAcquire;
  /** Set when acquiring one lock of a multi-lock lease, which the caller doesn't receive yet. */
  readonly isPartial?: boolean;
  /** Whether the lock service's caller chose the attempt ID or owner, so that a retry can share a multi-lock attempt. */
  readonly isAttemptShared?: boolean;
  /** See {@link RETRY_WINDOW_KEY}. */
  readonly retryWindow?: RetryWindow | undefined;
  /** See {@link WILL_RELEASE_KEY}. */
  readonly willRelease?: boolean | undefined;
};

/**
 * Replaces the cancel request for a non-waiting call that failed and may have left state behind. If the result is false,
 * the usual request is sent as well.
 */
export type CancelFailedAcquire = (error: unknown) => Promise<boolean> | false;

export interface ParsedDefaults {
  readonly base: ParsedOptions;
  readonly renewed: ParsedOptions;
  readonly release: ReleaseMode;
  /** The default TTL before any `maxHoldMs` shortens it. */
  readonly ttlMs: number;
}

/**
 * Runs once to avoid per-call parsing.
 *
 * @param signal - Aborts when the client is closed.
 */
export function parseDefaults(inputDefaults: DefaultOptions = {}, signal?: AbortSignal): ParsedDefaults {
  const checkedInput: AcquireOptions = checkKnown(inputDefaults, DEFAULT_OPTION_NAMES, "default");
  const parsedValues = Object.fromEntries(
    KNOWN_OPTIONS.map((name) => [name, OPTIONS[name](checkedInput[name] as never)]),
  );
  const isTtlDefault = checkedInput.ttlMs === undefined;
  const options = { ...parsedValues, signal, isTtlDefault, metadataJson: "" } as ParsedOptions;
  return {
    base: applyRenewal(options, "if-no-ttl", inputDefaults),
    renewed: applyRenewal(options, true, inputDefaults),
    release: checkReleaseMode(inputDefaults.release),
    ttlMs: options.ttlMs,
  };
}

/** @param extraKeys - Additional option names that the caller validates itself. */
export function parseOptions(
  inputOptions: AcquireOptions | undefined,
  { base, renewed, ttlMs }: ParsedDefaults,
  renewByDefault: boolean,
  extraKeys: readonly string[] = [],
): ParsedOptions {
  if (inputOptions === undefined) return renewByDefault ? renewed : base;
  const parsedOptions: { -readonly [Name in keyof ParsedOptions]: ParsedOptions[Name] } = { ...base, ttlMs };
  for (const [name, value] of Object.entries(
    checkKnown(inputOptions, [...KNOWN_OPTIONS, ...extraKeys], "option"),
  ))
    if (value !== undefined && !extraKeys.includes(name))
      Object.assign(parsedOptions, { [name]: OPTIONS[name as keyof AcquireOptions](value) });
  parsedOptions.retryWindow = (inputOptions as InternalAcquireOptions)[RETRY_WINDOW_KEY];
  parsedOptions.willRelease = (inputOptions as InternalAcquireOptions)[WILL_RELEASE_KEY];
  if (inputOptions.ttlMs !== undefined)
    parsedOptions.isTtlDefault = (inputOptions as InternalAcquireOptions)[IS_TTL_DEFAULT_KEY] === true;
  parsedOptions.metadataJson = checkMetadata(parsedOptions.metadata);
  const defaultMaxHoldMs = (inputOptions as { [DEFAULT_MAX_HOLD_KEY]?: number })[DEFAULT_MAX_HOLD_KEY];
  if (defaultMaxHoldMs && parsedOptions.renew === undefined)
    parsedOptions.renew = { maxHoldMs: Math.max(defaultMaxHoldMs, parsedOptions.ttlMs) };
  return applyRenewal(parsedOptions, renewByDefault || (base.isRenewalImplicit && "if-no-ttl"), inputOptions);
}

export function checkReleaseMode(releaseMode: unknown = "await"): ReleaseMode {
  if (releaseMode === "await" || releaseMode === "background") return releaseMode;
  throw invalid('release must be "await" or "background".');
}

export function checkTtl(ttlMs: unknown): number {
  return checkMs("ttlMs", ttlMs, MIN_TTL_MS, DAY_MS);
}

/**
 * A lease can't outlast `maxHoldMs`, so this shortens a default TTL to fit, and rejects a longer TTL in `inputOptions`.
 */
function applyRenewal(
  options: ParsedOptions,
  renewByDefault: boolean | "if-no-ttl",
  inputOptions: TryAcquireOptions,
): ParsedOptions {
  // A caller that chose no TTL expects to hold the lock until it releases it.
  const isRenewalImplicit =
    renewByDefault === "if-no-ttl" && options.renew === undefined && inputOptions.ttlMs === undefined;
  const { renew = renewByDefault === true || isRenewalImplicit, ttlMs } = options;
  const maxHoldMs = parseMaxHoldMs(renew, inputOptions.ttlMs ? ttlMs : MIN_TTL_MS);
  return { ...options, maxHoldMs, isRenewalImplicit, ttlMs: Math.min(ttlMs, maxHoldMs || ttlMs) };
}

/** Returns 0 if renewal is disabled. */
export function parseMaxHoldMs(renew: Renewal, ttlMs: number): number {
  if (renew === false) return 0;
  if (renew === true) return DAY_MS;
  if (typeof renew !== "object" || renew === null)
    throw invalid("renew must be true, false or { maxHoldMs }.");
  const { maxHoldMs } = checkKnown({ ...renew } as { maxHoldMs?: unknown }, ["maxHoldMs"], "renew option");
  return checkMs("renew.maxHoldMs", maxHoldMs, ttlMs, MAX_WAIT_MS, " (at least ttlMs)");
}
