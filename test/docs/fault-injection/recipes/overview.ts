import { fireCronTrigger } from "../simulated-callers.ts";
import type { ExcludedSamples, Recipes } from "./recipe-spec.ts";
import { asScript, insertWorkInto, job, serialized, workInLeaseCallback } from "./recipe-spec.ts";

// biome-ignore format: a line for each recipe
export const recipes: Recipes = {
  "readme-locks-request": serialized(asScript, workInLeaseCallback),
  "readme-cloudflare-cron": job(fireCronTrigger, insertWorkInto("async (run) =>")),
};

export const excluded: ExcludedSamples = {};
