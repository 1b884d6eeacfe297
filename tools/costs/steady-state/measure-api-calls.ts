import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createCron, type Run, step } from "../../../packages/sdk/cron/index.ts";
import { isFirst } from "../../../packages/sdk/first/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { type Env, type Usage, withMeter } from "./usage-meter.ts";

/** Each call creates a new client, as an edge function does. */
type Call = (env: Env, key: string) => Promise<unknown>;

export const first: Call = (env, key) => isFirst(key, { forMs: 600_000, env });

export const lock: Call = (env, key) => createLocks({ env }).request(key, () => {});

export const update: Call = (env, key) => createLocks({ env }).update(key, () => "1");

export const transaction: Call = (env, key) =>
  createLocks({ env }).transaction(key, [["GET", key]], () => [["SET", key, 1]]);

export const once: Call = (env, key) => createOnce({ env })(key, () => 1);

export const request: Call = async (env, key) => {
  const headers = { authorization: "Bearer ann", "idempotency-key": key };
  const route = idempotent(async () => Response.json({ ordered: true }), { env, scope: () => "ann" });
  return (await route(new Request("https://shop.example/orders", { method: "POST", headers }))).text();
};

/** Measures the first and second calls with a new key, after the scripts are loaded. */
export function measureCall(call: Call): Promise<{ readonly fresh: Usage; readonly repeated: Usage }> {
  return withMeter(async (env, measureUsage) => {
    await call(env, "loads-the-scripts");
    return {
      fresh: await measureUsage(() => call(env, "key")),
      repeated: await measureUsage(() => call(env, "key")),
    };
  });
}

export function measureRenewal(): Promise<Usage> {
  return withMeter(async (env, measureUsage) => {
    await using lease = await createLocks({ env }).acquire("key");
    await lease.extend();
    return await measureUsage(() => lease.extend());
  });
}

/** Measures an occurrence's first step, its second, and 200 finished steps in a retry. */
export function measureSteps(): Promise<Record<"first" | "fresh" | "repeated", Usage>> {
  return withMeter(async (env, measureUsage) => {
    const runSteps = async (run: Run, from: number, to: number) => {
      for (let id = from; id < to; id++) await step(run, `charge:${id}`, () => 1);
    };
    async function measureOccurrence(occurrence: string, stepCount: number) {
      const usages: Usage[] = [];
      await createCron({ env }).run({ job: "billing", occurrence }, async (run) => {
        for (const id of [0, 1]) usages.push(await measureUsage(() => runSteps(run, id, id + 1)));
        await runSteps(run, 2, stepCount);
      });
      await createCron({ env }).run({ job: "billing", occurrence, force: true }, async (run) => {
        usages.push(await measureUsage(() => runSteps(run, 0, stepCount)));
      });
      const [first, fresh, repeated] = usages as [Usage, Usage, Usage];
      return { first, fresh, repeated };
    }
    await measureOccurrence("loads-the-scripts", 2);
    return measureOccurrence("1", 200);
  });
}
