import type { Fixture } from "./fixture.ts";

/** The server's clock, in microseconds since the epoch. */
export async function serverTimeMicros({ gateway }: Fixture): Promise<number> {
  const [seconds, micros] = (await gateway.command("TIME")) as [string, string];
  return Number(seconds) * 1_000_000 + Number(micros);
}

/** A lock's Redis key in the default namespace. */
export function lockRecordKey(name: string): string {
  return `holdfast:{${name}}`;
}

/**
 * When the lock's record expires, in milliseconds since the epoch. This depends on the lease, not on when you call it.
 * Rewriting the record may shift it by a millisecond due to rounding.
 */
export async function recordExpiresAt({ gateway }: Fixture, name: string): Promise<number> {
  return Number(await gateway.command("PEXPIRETIME", lockRecordKey(name)));
}
