import { createClient } from "../../../packages/sdk/client/index.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { sleep } from "../../../test/support/virtual-time/sleep.ts";
import { scaleUsage, type Usage, withMeter } from "./usage-meter.ts";

const OPERATOR_KEY = "operator-key-of-the-cost-test-0001";
const WARM_UP_LOCKS = 20;
const MEASURED_LOCKS = 60;

/**
 * Measures the average cost of a lock when one service instance grants one every `everyMs`. Unlike a burst, this
 * includes the service's periodic history processing.
 */
export function measureServiceTraffic(everyMs: number, holdMs: number): Promise<Usage> {
  return withMeter(async (env, measureUsage) => {
    const redis = { url: env.UPSTASH_REDIS_REST_URL, token: env.UPSTASH_REDIS_REST_TOKEN };
    // Services are cached by their options, so use a unique namespace to avoid sharing state between measurements.
    const app = lockService({ redis, operatorKey: OPERATOR_KEY, namespace: `traffic-${everyMs}-${holdMs}` });
    const locks = createClient({
      url: "https://app.example",
      getToken: () => OPERATOR_KEY,
      fetch: async (url, init) => app.request(String(url), init),
    });
    let orders = 0;
    async function lockRepeatedly(times: number): Promise<void> {
      for (let i = 0; i < times; i++) {
        const lease = await locks.acquire(`order:${orders++}`);
        await sleep(holdMs);
        await lease.release();
        await sleep(everyMs - holdMs);
      }
    }
    await lockRepeatedly(WARM_UP_LOCKS);
    const usage = await measureUsage(() => lockRepeatedly(MEASURED_LOCKS));
    await locks.close();
    return scaleUsage(usage, 1 / MEASURED_LOCKS);
  });
}
