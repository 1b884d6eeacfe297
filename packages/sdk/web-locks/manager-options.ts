import { toHex } from "../core/digest.ts";
import type { AcquireOptions, Locks, TryAcquireOptions } from "../core/index.ts";

/** The functions of {@link Locks} that a lock manager needs. */
export type LocksBelow = Pick<Locks, "list" | "readWrite">;

/** The options of `createLockManager`. */
export interface LockManagerOptions {
  /**
   * How long the locks of a crashed holder stay held. After a steal on another machine, the former holder learns of its
   * loss within a third of that. 10 to 86,400,000 ms; default: that of `locks`, usually 30,000.
   */
  readonly ttlMs?: number | undefined;
  /**
   * How long a granted lock waits for its waiter to confirm it. A crashed waiter delays those behind it by that much.
   * 100 to 60,000 ms; default: that of `locks`, usually 2,000.
   */
  readonly claimMs?: number | undefined;
  /**
   * The longest time that a lock can be held. Then it is lost, even if its holder is alive. From `ttlMs` to
   * 2,147,483,647 ms (24 days), which is the default. The specification has no such limit.
   */
  readonly maxHoldMs?: number | undefined;
  /** This manager's name in the results of `query()`. 1 to 128 UTF-16 units; default: a random UUID. */
  readonly clientId?: string | undefined;
}

const LIMITS = {
  ttlMs: [10, 86_400_000],
  claimMs: [100, 60_000],
  maxHoldMs: [10, 2_147_483_647],
} as const;
const MAX_CLIENT_ID = 128;

/** Options of `locks` for every request. */
export interface ManagerOptions {
  readonly withoutWaiting: TryAcquireOptions;
  /** Without a time limit, as in the specification, and in order of arrival. */
  readonly whileWaiting: AcquireOptions;
}

/** @throws TypeError, RangeError for invalid options. */
export function checkManagerOptions(locks: unknown, given: LockManagerOptions = {}): ManagerOptions {
  const below = locks as Partial<LocksBelow> | null | undefined;
  if (typeof below?.readWrite !== "function" || typeof below.list !== "function")
    throw new TypeError("createLockManager needs locks, such as those of createLocks({ store }).");
  if (typeof given !== "object" || given === null)
    throw new TypeError("the options of createLockManager must be an object.");
  for (const option of Object.keys(given))
    if (option !== "clientId" && !(option in LIMITS))
      throw new TypeError(`unknown option ${JSON.stringify(option)} of createLockManager.`);
  for (const [option, [min, max]] of Object.entries(LIMITS)) {
    const value = given[option as keyof typeof LIMITS];
    if (value !== undefined && !(Number.isSafeInteger(value) && value >= min && value <= max))
      throw new RangeError(`${option} must be a whole number of milliseconds from ${min} to ${max}.`);
  }
  const { maxHoldMs = LIMITS.maxHoldMs[1] } = given;
  let { clientId } = given;
  if (clientId !== undefined && !isClientId(clientId))
    throw new RangeError(`clientId must be a string of 1 to ${MAX_CLIENT_ID} UTF-16 units.`);
  if (maxHoldMs < (given.ttlMs ?? 0)) throw new RangeError("maxHoldMs must be at least ttlMs.");
  const withoutWaiting: TryAcquireOptions = {
    renew: { maxHoldMs },
    metadata: {
      // Created with the first request, since Workers allow no random numbers before.
      get clientId() {
        clientId ??= randomId();
        return clientId;
      },
    },
    ...(given.ttlMs !== undefined && { ttlMs: given.ttlMs }),
  };
  const whileWaiting: AcquireOptions = {
    ...withoutWaiting,
    waitMs: Number.POSITIVE_INFINITY,
    fair: true,
    ...(given.claimMs !== undefined && { claimMs: given.claimMs }),
  };
  return { withoutWaiting, whileWaiting };
}

function isClientId(id: unknown): boolean {
  return typeof id === "string" && id.length > 0 && id.length <= MAX_CLIENT_ID;
}

/** Returns a version 4 UUID. `randomUUID` is missing in pages without TLS. */
function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  const [version = 0, variant = 0] = [bytes[6], bytes[8]];
  bytes[6] = (version & 0x0f) | 0x40;
  bytes[8] = (variant & 0x3f) | 0x80;
  return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
