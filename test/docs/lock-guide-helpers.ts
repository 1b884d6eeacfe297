import { afterEach, beforeEach, vi } from "vitest";
import { type Fixture, TOKEN } from "../support/fixture.ts";
import { read } from "./fault-injection/code-samples.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

/** Compiles a code block, replacing each key of `edits` with its value. */
export const loadSample = (id: string, edits: Record<string, string> = {}) =>
  loadRecipe(id, { runs: "in turn", call: undefined, edits });

/** The environment of a sample that needs no mocks, except to silence its output. */
export const QUIET = { modules: {}, globals: { console: { ...console, log() {} } } };

/** Evaluates the `locks.…` call that a page gives in running text. `start` is how that call begins. */
export function runInlineCall(page: string, start: string, scope: Record<string, unknown>): Promise<unknown> {
  const text = read(page).replace(/^```[\s\S]*?^```$/gm, "");
  const from = text.indexOf(start);
  if (from < 0) throw new Error(`${page} no longer has ${start}`);
  const call = text.slice(from, text.indexOf("`", from));
  return new AsyncFunction(...Object.keys(scope), `return ${call}`)(...Object.values(scope));
}

/** Gives each test an empty database, with its credentials in the environment. */
export function useEmptyDatabase(f: Fixture): void {
  beforeEach(async () => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    await f.gateway.command("FLUSHALL");
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });
}
