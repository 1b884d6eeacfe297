import { onTestFinished, vi } from "vitest";
import { type Fixture, TOKEN } from "../support/fixture.ts";
import type { loadRecipe, RecipeEnvironment, RecipeExports } from "./fault-injection/load-recipe.ts";
import { mockEnvironment } from "./fault-injection/platform-mocks.ts";
import { Shutdown } from "./fault-injection/simulated-shutdown.ts";

/** Points the environment variables at the fixture's database, in a namespace that only this test uses. */
export function useDatabase(f: Fixture): void {
  vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
  vi.stubEnv("HOLDFAST_NAMESPACE", crypto.randomUUID());
  onTestFinished(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });
}

/** Starts a recipe on mock platforms. `registered` is the handler or server that it passed to its platform. */
export async function startRecipe(
  run: Awaited<ReturnType<typeof loadRecipe>>,
  { modules, globals }: Partial<RecipeEnvironment> = {},
): Promise<RecipeExports> {
  const app = {};
  const mocks = mockEnvironment((registered) => Object.assign(app, { registered }), new Shutdown());
  // Frameworks start up between timers, so advance virtual time in small steps or it would jump to their timeouts.
  const smallSteps = setInterval(() => {}, 100);
  try {
    const exports = await run({
      modules: { ...mocks.modules, ...modules },
      globals: { ...mocks.globals, ...globals },
    });
    return Object.assign(app, exports);
  } finally {
    clearInterval(smallSteps);
  }
}
