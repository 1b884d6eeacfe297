import { checkKnown, checkMs, checkSignal, checkWhole } from "../check.ts";
import { type Clock, checkClock, systemClock } from "../clock.ts";
import { type GuardAction, type GuardReply, guardCommand } from "../commands/guard-command.ts";
import { randomToken } from "../commands/target.ts";
import { invalid } from "../errors.ts";
import { DAY_MS } from "../limits.ts";
import { checkKeepsValues } from "../store/adapters.ts";
import { chooseStore, STORE_OPTION, type StoreOption } from "../store/store-option.ts";

/** The options of `createGuard`. */
export interface GuardOptions extends StoreOption {
  /**
   * How long a key's greatest fencing token is remembered after the last write. A holder that was paused for longer is
   * no longer refused. 60,000 to 2,592,000,000 ms (30 days); default 604,800,000 (7 days).
   */
  readonly keepMs?: number;
  /** Replaces the platform's random numbers, for tests. */
  readonly clock?: Clock;
}

/** The options of a guard's `delete`, which all its writes share. */
export interface GuardedDeleteOptions {
  /**
   * The fencing token of your lease (`lease.fence`), a safe integer from 1. You can pass the lease itself as options.
   */
  readonly fence: number;
  /** Cancels the call, which rejects with the signal's reason. The write may have happened. */
  readonly signal?: AbortSignal;
}

/** The options of a guard's `set`. */
export interface GuardedSetOptions extends GuardedDeleteOptions {
  /** TTL of the value. 1 to 31,536,000,000 ms (365 days). Default: until it is deleted. */
  readonly ttlMs?: number;
}

/** The result of a guarded write: `written`, or `stale` if the key has been used with a greater fencing token. */
export interface GuardedWrite {
  readonly outcome: "written" | "stale";
  /** The greatest fencing token that the key has been used with. */
  readonly fence: number;
}

/**
 * The result of a guarded read: the value (`null` if there is no such key), or `stale` if the key has been used with a
 * greater fencing token.
 */
export type GuardedRead =
  | { readonly outcome: "read"; readonly fence: number; readonly value: string | null }
  | { readonly outcome: "stale"; readonly fence: number };

/** Reads and writes Redis keys, and refuses writes of former holders after a later holder has used the key. */
export interface Guard {
  /**
   * Reads the key like GET, and refuses all writes with a smaller fencing token from then on. Use it if a write depends
   * on what was read. With guarded writes alone, a paused holder could write between a later holder's read and write.
   *
   * @throws HoldfastError as `set`, and `kind-mismatch` for a value that is not UTF-8.
   * @example
   * ```ts
   * const count = await guard.get("count", { fence: lease.fence });
   * if (count.outcome === "stale") throw new Error("another process has taken over");
   * await guard.set("count", String(Number(count.value) + 1), { fence: lease.fence });
   * ```
   */
  get(key: string, options: GuardedDeleteOptions): Promise<GuardedRead>;
  /**
   * Sets the key to a string like SET, unless it has been read, written or deleted with a greater fencing token. The
   * server checks and writes in one step.
   *
   * @param key - 1 to 512 UTF-16 units, as it is in Redis: no namespace is added. A second key stores its fencing
   * token.
   * @throws HoldfastError `unavailable` when the store did not answer (the write may have happened, and repeating the
   * call is safe), `kind-mismatch` when the key does not hold a string.
   * @example
   * ```ts
   * const { outcome } = await guard.set("invoice:42", JSON.stringify(invoice), { fence: lease.fence });
   * if (outcome === "stale") throw new Error("another process has taken over");
   * ```
   */
  set(key: string, value: string, options: GuardedSetOptions): Promise<GuardedWrite>;
  /** Deletes the key under the same condition. A smaller fencing token cannot bring it back. */
  delete(key: string, options: GuardedDeleteOptions): Promise<GuardedWrite>;
}

/**
 * Creates guarded reads and writes over a store. Does no I/O.
 *
 * Create one per process and keep it. The server recognizes repeated requests only of the last 16 guards that wrote a
 * key with the same fencing token.
 *
 * @throws HoldfastError `invalid-argument` for options that cannot work.
 * @example
 * ```ts
 * const guard = createGuard();
 * ```
 */
export function createGuard(options: GuardOptions = {}): Guard {
  const store = chooseStore("createGuard", options);
  const { keepMs = 7 * DAY_MS, clock = systemClock } = checkKnown(
    options,
    [...STORE_OPTION, "keepMs", "clock"],
    "createGuard option",
  );
  checkKeepsValues("createGuard", store);
  checkMs("keepMs", keepMs, 60_000, 30 * DAY_MS);
  checkClock(clock);
  const command = guardCommand(store);
  let writer = "";
  let requests = 0;

  function send(
    key: string,
    { fence, signal }: GuardedDeleteOptions,
    action: GuardAction,
  ): Promise<GuardReply> {
    checkWhole("fence", fence, 1, Number.MAX_SAFE_INTEGER);
    checkSignal(signal);
    const fenceKey = buildFenceKey(key);
    writer ||= randomToken(clock);
    return command({ key, fenceKey, keepMs, fence, writer, number: ++requests, action }, { signal });
  }

  async function write(
    key: string,
    options: GuardedDeleteOptions,
    action: GuardAction,
  ): Promise<GuardedWrite> {
    // A lease may be passed as options, and a conversion changes its token.
    const own = options.fence;
    const { fence } = await send(key, options, action);
    return { outcome: fence === own ? "written" : "stale", fence };
  }

  return {
    async get(key, options) {
      checkKnown(options, ["fence", "signal"], "guarded read option");
      const own = options.fence;
      const { fence, value } = await send(key, options, { type: "get" });
      return fence === own ? { outcome: "read", fence, value } : { outcome: "stale", fence };
    },
    async set(key, value, options) {
      // A lease may be passed as options. Its `ttlMs` is not that of the value.
      const { ttlMs } = { ...checkKnown(options, ["fence", "ttlMs", "signal"], "guarded write option") };
      if (typeof value !== "string") throw invalid("a guarded value must be a string.");
      if (ttlMs !== undefined) checkMs("ttlMs", ttlMs, 1, 365 * DAY_MS);
      return write(key, options, { type: "set", value, ttlMs });
    },
    async delete(key, options) {
      checkKnown(options, ["fence", "signal"], "guarded write option");
      return write(key, options, { type: "delete" });
    },
  };
}

const MAX_KEY_LENGTH = 512;

/**
 * Returns the key that stores the fencing token of `key`, in the same cluster slot. If `key` has a hash tag, both share
 * it; otherwise `key` becomes the hash tag. The two forms have different suffixes, so no two keys share a token.
 *
 * @throws HoldfastError `invalid-argument` for an invalid key, or one that cannot become a hash tag.
 */
function buildFenceKey(key: unknown): string {
  if (typeof key !== "string" || key.length === 0 || key.length > MAX_KEY_LENGTH)
    throw invalid(`a guarded key must be a string of 1 to ${MAX_KEY_LENGTH} UTF-16 units.`);
  if (/\}(.*:)?:fence$/s.test(key)) throw invalid("this key stores the fencing token of another key.");
  if (/\p{Cs}/u.test(key)) throw invalid("a guarded key must not contain lone surrogates.");
  // Redis Cluster specification, "Hash tags": the text between the first "{" and the next "}", unless it is empty.
  if (/^[^{]*\{[^}]+\}/.test(key)) return `${key}::fence`;
  if (key.includes("}"))
    throw invalid(
      'a guarded key with "}" needs a hash tag, such as invoice:{42}, so that its fencing token is in the same slot.',
    );
  return `{${key}}:fence`;
}
