import { afterEach, beforeEach, vi } from "vitest";
import { type Fixture, TOKEN } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { sleep } from "./fault-injection/mock-external-service.ts";

const MAX_TIMER_MS = 2 ** 31 - 1;

/** Advances virtual time. A single timer would fire immediately if it were set for more than about 24 days. */
export async function passTime(ms: number): Promise<void> {
  for (let leftMs = ms; leftMs > 0; leftMs -= MAX_TIMER_MS) await sleep(Math.min(leftMs, MAX_TIMER_MS));
}

/** Compiles a sample, and returns a function that starts it as a new process. Call this before virtual time starts. */
export async function compileSample(id: string, edits: Record<string, string> = {}) {
  const run = await loadRecipe(id, { runs: "once", call: undefined, edits });
  return (globals: Record<string, unknown> = {}) =>
    run({ modules: { "cloudflare:workers": { env: process.env, waitUntil() {} } }, globals });
}

/** Points samples at the fixture's database, with a new namespace for each test, and records their logs. */
export function useSampleEnvironment(f: Fixture): void {
  beforeEach(() => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubEnv("HOLDFAST_NAMESPACE", f.name());
    for (const level of ["warn", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
  });
  afterEach(() => {
    vi.clearAllTimers();
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });
}
