import { afterEach, beforeEach, vi } from "vitest";
import { sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { type Fixture, TOKEN } from "../support/fixture.ts";
import { read } from "./fault-injection/code-samples.ts";
import { loadRecipe, type RecipeEnvironment, type RecipeExports } from "./fault-injection/load-recipe.ts";
import { mockEnvironment } from "./fault-injection/platform-mocks.ts";
import { Shutdown } from "./fault-injection/simulated-shutdown.ts";

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

/** Compiles a code block, replacing each key of `edits` with its value. Call this before virtual time starts. */
export const loadSample = (id: string, edits: Record<string, string> = {}) =>
  loadRecipe(id, { runs: "in turn", call: undefined, edits });

/** Like `loadSample`, but the returned function only takes the sample's globals. */
export async function compileSample(id: string, edits: Record<string, string> = {}) {
  const run = await loadSample(id, edits);
  return (globals: Record<string, unknown> = {}) =>
    run({ modules: { "cloudflare:workers": { env: process.env, waitUntil() {} } }, globals });
}

/** The environment of a sample that needs no mocks, except to silence its output. */
export const QUIET = { modules: {}, globals: { console: { ...console, log() {} } } };

/** A failure that a client returns instead of throwing, and the same client's success. */
export const RETURNED_RESULTS: [name: string, failure: () => unknown, success: () => unknown][] = [
  ["an error Response", () => new Response(null, { status: 400 }), () => new Response("ok")],
  [
    "Supabase's error",
    () => ({ data: null, error: { message: "deadlock detected" } }),
    () => ({ data: null, error: null }),
  ],
];

/** The other failures that `once` recognizes. */
export const OTHER_RETURNED_RESULTS: typeof RETURNED_RESULTS = [
  [
    "another library's Response",
    () => Object.create({ [Symbol.toStringTag]: "Response", status: 502 }),
    () => new Response("ok"),
  ],
  ["a Lambda response", () => ({ statusCode: 500 }), () => ({ statusCode: 200 })],
  [
    "an error and then a result that's too large to store",
    () => ({ data: null, error: "timeout" }),
    () => ({ data: "x".repeat(2_000_000), error: null }),
  ],
  ["an Error", () => new Error("declined"), () => undefined],
  ["Supabase Auth's error", () => ({ error: { __isAuthError: true } }), () => ({ error: null })],
];

/** Results that look like failures, but that `once` records as done, because they could be rows. */
export const AMBIGUOUS_RESULTS = [
  { error: "declined" },
  { id: 7, status: 500 },
  { id: 7, data: "receipt", error: "an earlier card was declined" },
];

/** Evaluates the `locks.…` call that a page gives in running text. `start` is how that call begins. */
export function runInlineCall(page: string, start: string, scope: Record<string, unknown>): Promise<unknown> {
  const text = read(page).replace(/^```[\s\S]*?^```$/gm, "");
  const from = text.indexOf(start);
  if (from < 0) throw new Error(`${page} no longer has ${start}`);
  const call = text.slice(from, text.indexOf("`", from));
  return new AsyncFunction(...Object.keys(scope), `return ${call}`)(...Object.values(scope));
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

/** Advances virtual time, even by more than a single timer allows. */
export const passTime = (ms: number): Promise<void> => sleepUntil(Date.now() + ms);

/** Points samples at the fixture's database, and records their warnings and errors. */
function useDatabase(f: Fixture, isolateTest: () => unknown): void {
  beforeEach(async () => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    for (const level of ["warn", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
    await isolateTest();
  });
  afterEach(() => {
    vi.clearAllTimers();
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });
}

/** Gives each test's samples their own namespace. */
export const useNewNamespace = (f: Fixture): void =>
  useDatabase(f, () => vi.stubEnv("HOLDFAST_NAMESPACE", f.name()));

/** Gives each test an empty database, so its samples can share the default namespace with the fixture's clients. */
export const useEmptyDatabase = (f: Fixture): void => useDatabase(f, () => f.gateway.command("FLUSHALL"));
