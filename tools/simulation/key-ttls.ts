import type { StoredName } from "./stored-lock.ts";

/** The PEXPIRETIME of each of a lock's keys. */
export interface Lifetimes {
  readonly record: number;
  readonly queue: number;
  readonly holders: number;
  readonly expiries: number;
}

const NO_TTL = -1;
const MISSING = -2;

/** Describes the problem if a key expires before something that depends on it. `now` is server time. */
export function checkLifetimes(name: StoredName, lifetimes: Lifetimes, now: number): string | undefined {
  const [endless] = Object.entries(lifetimes).find(([, expiry]) => expiry === NO_TTL) ?? [];
  if (endless) return `its key "${endless}" has no TTL`;
  const { record } = lifetimes;
  if (record === MISSING) return undefined;

  const needs: [key: keyof Lifetimes, until: number, dependent: string][] = [
    ["record", name.closedUntil, "its lock-delay"],
    // Once the record expires, the clock alone must produce a higher token.
    ["record", Math.floor(name.fence / 1000), "the time of its fencing token"],
  ];
  for (const { op, until, lockDelayMs } of name.holders)
    needs.push(["record", until + lockDelayMs, `the lease and lock-delay of op ${op}`]);
  if (name.countsOn.holders)
    for (const key of ["holders", "expiries"] as const)
      needs.push([key, record, "the record that counts them"]);
  if (name.countsOn.queue) needs.push(["queue", record, "the record that counts its waiters"]);

  for (const [key, until, dependent] of needs) {
    if (lifetimes[key] >= until || until <= now) continue;
    if (lifetimes[key] === MISSING) return `its key "${key}" is gone before ${dependent}`;
    return `its key "${key}" expires ${until - lifetimes[key]} ms before ${dependent}`;
  }
  return undefined;
}
