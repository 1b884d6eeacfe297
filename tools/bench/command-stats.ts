import type { Redis } from "ioredis";

/** The time that the server has spent in these commands, in microseconds. That of a script includes its commands. */
export async function microsIn(redis: Redis, commands: readonly string[]): Promise<number> {
  const rows = (await redis.info("commandstats")).matchAll(/^cmdstat_(\w+):calls=\d+,usec=(\d+)/gm);
  return [...rows].reduce(
    (sum, [, name = "", micros]) => sum + (commands.includes(name) ? Number(micros) : 0),
    0,
  );
}
