import type { Cron, CronRunOptions } from "../../../packages/sdk/cron/index.ts";
import { step } from "../../../packages/sdk/cron/index.ts";

export const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

export interface Delivery {
  /** The steps whose function ran. */
  readonly ran: number[];
  readonly results: unknown[];
}

/** Delivers a job that has a step for each ID, and then fails so that it can be resumed. */
export async function deliverSteps(
  cron: Cron,
  options: CronRunOptions,
  ids: readonly number[],
  work: (id: number) => unknown = (id) => id,
): Promise<Delivery> {
  const delivery: Delivery = { ran: [], results: [] };
  const stop = new Error("stopped");
  const runStep = (id: number) => () => {
    delivery.ran.push(id);
    return work(id);
  };
  await cron
    .run({ attempts: 100, ...options }, async (run) => {
      for (const id of ids) delivery.results.push(await step(run, `charge:${id}`, runStep(id)));
      throw stop;
    })
    .catch((error) => error === stop || Promise.reject(error));
  return delivery;
}
