import { DEFAULT_SEED } from "../../../test/support/property-seed.ts";
import { sleep } from "../../../test/support/virtual-time/sleep.ts";
import { startVirtualGateway } from "../../../test/support/virtual-time/socketless-gateway.ts";

/** The database's environment variables. */
export interface Env extends Record<string, string> {
  readonly UPSTASH_REDIS_REST_URL: string;
  readonly UPSTASH_REDIS_REST_TOKEN: string;
}

export interface Usage {
  readonly requests: number;
  readonly commands: number;
}

/** Measures the cost of `fn`, including its background requests. */
export type MeasureUsage = (fn: () => Promise<unknown>) => Promise<Usage>;

const TOKEN = "cost-token";
const BACKGROUND_MS = 100;

/**
 * Runs a measurement on an empty database under virtual time, so days pass instantly. Like the gateway's meter, it
 * reads billed commands from the server's statistics.
 */
export async function withMeter<T>(
  measure: (env: Env, measureUsage: MeasureUsage) => Promise<T>,
): Promise<T> {
  // The docs quote these measurements exactly, so the jitter must be the same in every run.
  const gateway = await startVirtualGateway(TOKEN, DEFAULT_SEED);
  const { fetch } = globalThis;
  let requests = 0;
  globalThis.fetch = (...request) => {
    requests++;
    return fetch(...request);
  };

  async function read(): Promise<Usage> {
    await sleep(BACKGROUND_MS);
    const statistics = String(await gateway.command("INFO", "commandstats"));
    const calls = [...statistics.matchAll(/^cmdstat_(?!info:)[^:]+:calls=(\d+)/gm)];
    return { requests, commands: calls.reduce((sum, [, count]) => sum + Number(count), 0) };
  }

  try {
    return await measure(
      { UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN },
      async (fn) => {
        const before = await read();
        await fn();
        return subtractUsage(await read(), before);
      },
    );
  } finally {
    await gateway.close();
  }
}

export function subtractUsage(more: Usage, less: Usage): Usage {
  return { requests: more.requests - less.requests, commands: more.commands - less.commands };
}

export function scaleUsage({ requests, commands }: Usage, factor: number): Usage {
  return { requests: requests * factor, commands: commands * factor };
}
