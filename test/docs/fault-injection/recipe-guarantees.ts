import * as cron from "./recipes/cron.ts";
import * as locks from "./recipes/locks.ts";
import * as onceAndHttp from "./recipes/once-and-http.ts";
import * as overview from "./recipes/overview.ts";
import * as platforms from "./recipes/platforms.ts";
import type { Recipes } from "./recipes/recipe-spec.ts";
import * as serviceAndTesting from "./recipes/service-and-testing.ts";
import * as stores from "./recipes/stores.ts";

export type { RecipeSpec } from "./recipes/recipe-spec.ts";

const TOPICS = [locks, onceAndHttp, cron, serviceAndTesting, platforms, stores, overview];

export const RECIPES: Recipes = Object.assign({}, ...TOPICS.map(({ recipes }) => recipes));
export const EXCLUDED_SAMPLES: readonly string[] = TOPICS.flatMap(({ excluded }) =>
  Object.values(excluded).flat(),
);
