import type { Redis } from "ioredis";

/** Server time spent in these commands, in microseconds. A script's time includes the commands it calls. */
export async function commandTimeMicros(redis: Redis, commands: readonly string[]): Promise<number> {
  const rows = (await redis.info("commandstats")).matchAll(/^cmdstat_(\w+):calls=\d+,usec=(\d+)/gm);
  return [...rows].reduce(
    (sum, [, name = "", micros]) => sum + (commands.includes(name) ? Number(micros) : 0),
    0,
  );
}
