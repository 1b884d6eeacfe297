import type { StoredLock } from "./parse-stored-lock.ts";

/** The PEXPIRETIME of each of a lock's keys. */
export interface KeyExpirations {
  readonly record: number;
  readonly queue: number;
  readonly holders: number;
  readonly expiries: number;
}

const NO_TTL = -1;
const MISSING = -2;

/** Describes the problem if a key expires before something that depends on it. `now` is server time. */
export function checkKeyTtls(lock: StoredLock, expirations: KeyExpirations, now: number): string | undefined {
  const [keyWithoutTtl] = Object.entries(expirations).find(([, expiry]) => expiry === NO_TTL) ?? [];
  if (keyWithoutTtl) return `its key "${keyWithoutTtl}" has no TTL`;
  const { record } = expirations;
  if (record === MISSING) return undefined;

  const requirements: [key: keyof KeyExpirations, until: number, dependent: string][] = [
    ["record", lock.closedUntil, "its lock-delay"],
    // Once the record expires, the clock alone must produce a higher token.
    ["record", Math.floor(lock.fence / 1000), "the time of its fencing token"],
  ];
  for (const { op, until, lockDelayMs } of lock.holders)
    requirements.push(["record", until + lockDelayMs, `the lease and lock-delay of op ${op}`]);
  if (lock.usesSeparateKeys.holders)
    for (const key of ["holders", "expiries"] as const)
      requirements.push([key, record, "the record that counts them"]);
  if (lock.usesSeparateKeys.queue) requirements.push(["queue", record, "the record that counts its waiters"]);

  for (const [key, until, dependent] of requirements) {
    if (expirations[key] >= until || until <= now) continue;
    if (expirations[key] === MISSING) return `its key "${key}" is gone before ${dependent}`;
    return `its key "${key}" expires ${until - expirations[key]} ms before ${dependent}`;
  }
  return undefined;
}
