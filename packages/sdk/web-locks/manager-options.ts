import type { AcquireOptions, Locks, TryAcquireOptions } from "../core/index.ts";
import { WILL_RELEASE_KEY } from "../core/lease/internal-options.ts";
import { toHex } from "../core/sha-hashes.ts";

/** The {@link Locks} methods that a lock manager needs. */
export type LocksBelow = Pick<Locks, "list" | "readWrite">;

/** Options for `createLockManager`. */
export interface LockManagerOptions {
  /**
   * How long a crashed holder's locks stay held. If another machine steals a lock, the previous holder finds out within
   * a third of this time. Range: 10 to 86,400,000 ms. Defaults to the setting on `locks`, usually 30,000. A
   * shorter `maxHoldMs` lowers the default.
   */
  readonly ttlMs?: number | undefined;
  /**
   * How long the next waiter has to claim a lock reserved for it. A crashed waiter stalls the queue for this long.
   * Range: 100 to 60,000 ms. Defaults to the setting on `locks`, usually 2,000.
   */
  readonly claimMs?: number | undefined;
  /**
   * Maximum time a lock can be held before it's lost, even if the holder is alive. The Web Locks spec has no such
   * limit. Range: 10 (or `ttlMs`, if you set it) to 2,147,483,647 ms (24 days). Defaults to the maximum.
   */
  readonly maxHoldMs?: number | undefined;
  /** Identifies this manager in `query()` results. Length: 1 to 128 UTF-16 code units. Default: a random UUID. */
  readonly clientId?: string | undefined;
}

const OPTION_RANGES = {
  ttlMs: [10, 86_400_000],
  claimMs: [100, 60_000],
  maxHoldMs: [10, 2_147_483_647],
} as const;
const MAX_CLIENT_ID_LENGTH = 128;

export interface ResolvedManagerOptions {
  readonly tryOptions: TryAcquireOptions;
  /** Waits indefinitely, as the spec requires, in FIFO order. */
  readonly waitOptions: AcquireOptions;
}

/** @throws TypeError, RangeError for invalid options. */
export function checkManagerOptions(
  locks: unknown,
  options: LockManagerOptions = {},
): ResolvedManagerOptions {
  const client = locks as Partial<LocksBelow> | null | undefined;
  if (typeof client?.readWrite !== "function" || typeof client.list !== "function")
    throw new TypeError("createLockManager needs a lock client, such as createLocks().");
  if (typeof options !== "object" || options === null)
    throw new TypeError("createLockManager options must be an object.");
  for (const option of Object.keys(options))
    if (option !== "clientId" && !(option in OPTION_RANGES))
      throw new TypeError(`unknown option ${JSON.stringify(option)} for createLockManager.`);
  for (const [option, [min, max]] of Object.entries(OPTION_RANGES)) {
    const value = options[option as keyof typeof OPTION_RANGES];
    if (value !== undefined && !(Number.isSafeInteger(value) && value >= min && value <= max))
      throw new RangeError(`${option} must be an integer from ${min} to ${max} (milliseconds).`);
  }
  const { maxHoldMs = OPTION_RANGES.maxHoldMs[1] } = options;
  let { clientId } = options;
  if (clientId !== undefined && !isClientId(clientId))
    throw new RangeError(`clientId must be a string of 1 to ${MAX_CLIENT_ID_LENGTH} UTF-16 code units.`);
  if (maxHoldMs < (options.ttlMs ?? 0)) throw new RangeError("maxHoldMs must be at least ttlMs.");
  const tryOptions = {
    [WILL_RELEASE_KEY]: true,
    renew: { maxHoldMs },
    metadata: {
      // Generated lazily, because Workers don't allow random numbers before the first request.
      get clientId() {
        clientId ??= randomUuid();
        return clientId;
      },
    },
    ...(options.ttlMs !== undefined && { ttlMs: options.ttlMs }),
  };
  const waitOptions: AcquireOptions = {
    ...tryOptions,
    waitMs: Number.POSITIVE_INFINITY,
    fair: true,
    ...(options.claimMs !== undefined && { claimMs: options.claimMs }),
  };
  return { tryOptions, waitOptions };
}

function isClientId(id: unknown): boolean {
  return typeof id === "string" && id.length > 0 && id.length <= MAX_CLIENT_ID_LENGTH;
}

/** Returns a version 4 UUID. `randomUUID` isn't available on pages without TLS. */
function randomUuid(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  const [version = 0, variant = 0] = [bytes[6], bytes[8]];
  bytes[6] = (version & 0x0f) | 0x40;
  bytes[8] = (variant & 0x3f) | 0x80;
  return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
