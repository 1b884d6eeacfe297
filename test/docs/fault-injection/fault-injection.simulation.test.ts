/** @module-tag nightly */

import { format } from "node:util";
import { afterEach, describe, expect, it, onTestFailed, vi } from "vitest";
import { DAY_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { type Fixture, onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { listPages } from "../../support/read-all-lock-pages.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { FAULTS, faultApplies, type Scenario } from "./faults.ts";
import { loadRecipe, type RecipeExports } from "./load-recipe.ts";
import { PROVIDER_URL, Provider } from "./mock-external-service.ts";
import { mockEnvironment } from "./platform-mocks.ts";
import { RECIPES, type RecipeSpec } from "./recipe-guarantees.ts";
import { Caller, SECRET, scheduledAt } from "./simulated-callers.ts";
import { Shutdown } from "./simulated-shutdown.ts";

// Runs each recipe in the table under each injected fault. An unhandled rejection, which would crash a process, fails
// the test.

const URLS = ["ACCOUNTS_URL", "API_URL", "PAYMENTS_URL", "POLL_URL", "REPORTS_URL", "SHOP_URL"];
const SECRETS = ["CRON_SECRET", "LOCK_OPERATOR_KEY", "LOCK_TOKEN_SECRET", "WEBHOOK_SECRET"];
const DATABASE_FAULTS = {
  "50 ms away": { action: "delay-request", delayMs: 50 },
  down: { action: "drop-request" },
  "out of quota": { action: "status", status: 400, error: "ERR max requests limit exceeded" },
} as const;
const NO_ANSWER_MS = 10 * 60_000;

/** A recipe that doesn't load fails only its own tests. */
const failWhenRun = (error: unknown) => () => Promise.reject(error);
const recipes = await Promise.all(
  Object.entries(RECIPES).map(
    async ([address, row]) => [address, row, await loadRecipe(address, row).catch(failWhenRun)] as const,
  ),
);
type Run = (typeof recipes)[number][2];

onEveryEngine("fault injection", (f) => {
  afterEach(() => {
    // Simulate the recipe's process exiting.
    vi.clearAllTimers();
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  describe.each(recipes)("%s", (address, row, run) => {
    const faults = Object.entries(FAULTS).filter(([name]) => faultApplies(name, row, address));

    it.each(faults)("%s", async (name, fault) => {
      const namespace = name === "a namespace is set" ? "staging" : undefined;
      vi.stubEnv("HOLDFAST_NAMESPACE", name === "the namespace is empty" ? "" : namespace);
      const scenario = await beginDay(f, row, run);
      await fault(scenario);
      await sleep(5000);

      const { done, peakConcurrency: mostAtOnce } = scenario.provider;
      if (row.runs === "once") expect(done, "the work is repeated").toBeLessThanOrEqual(scenario.ids.size);
      if (row.runs !== "side by side") expect(mostAtOnce, "the work overlaps").toBeLessThan(2);
      const locks = (await listPages(f.client({ namespace }).locks)).flat();
      expect(
        locks.filter(({ held }) => held),
        "locks that are left",
      ).toEqual([]);
    });
  });
});

async function beginDay({ gateway }: Fixture, row: RecipeSpec, run: Run): Promise<Scenario> {
  await sleep(scheduledAt().getTime() + DAY_MS - Date.now());
  vi.stubEnv("UPSTASH_REDIS_REST_URL", gateway.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
  for (const name of URLS) vi.stubEnv(name, PROVIDER_URL);
  for (const name of SECRETS) vi.stubEnv(name, SECRET);
  let reports = "";
  const report = (...parts: unknown[]) => {
    reports += format(...parts);
  };
  for (const level of ["log", "info"] as const) vi.spyOn(console, level).mockImplementation(() => {});
  for (const level of ["warn", "error"] as const) vi.spyOn(console, level).mockImplementation(report);
  onTestFailed(() => console.error(reports));
  let provider = new Provider();
  const toDatabase = fetch;
  vi.stubGlobal("fetch", (url: string, init?: RequestInit) =>
    String(url).startsWith(gateway.url) ? toDatabase(url, init) : provider.fetch(url, init),
  );

  const app: RecipeExports = {};
  const shutdown = new Shutdown();
  const around = mockEnvironment((registered) => Object.assign(app, { registered }), shutdown);
  if (row.call) {
    // Frameworks start up between timers, so advance virtual time in small steps or it would jump to their timeouts.
    const smallSteps = setInterval(() => {}, 100);
    await gateway.command("FLUSHALL");
    Object.assign(app, await run(around));
    clearInterval(smallSteps);
  }
  // Discard the effects of the demo that ends many pages.
  await gateway.command("FLUSHALL");
  [provider, reports] = [new Provider(), ""];
  if (row.data) await gateway.command("MSET", ...Object.entries(row.data).flat());

  async function call(caller: Caller): Promise<boolean> {
    try {
      const answer: RecipeExports = await (row.call ? row.call(app, caller) : run(around));
      const body = answer instanceof Response ? await answer.text() : "";
      const hasFailed = (answer?.status ?? answer?.statusCode) >= 400;
      if (hasFailed) report(body);
      return !hasFailed;
    } catch (error) {
      report(error);
      return false;
    }
  }
  const noAnswer = () => sleep(NO_ANSWER_MS).then(() => expect.unreachable("The caller gets no answer."));
  const ids = new Set<string>();
  return {
    row,
    ids,
    provider,
    call(caller = new Caller()) {
      const answer = Promise.race([call(caller), noAnswer()]);
      ids.add(caller.id);
      shutdown.calls.push(answer);
      return answer;
    },
    terminate: () => shutdown.terminate(),
    reports: () => reports,
    keys: (pattern) => gateway.command("KEYS", pattern),
    setDatabase(state) {
      gateway.faults.clear();
      if (state !== "up")
        gateway.faults.inject({ ...DATABASE_FAULTS[state], times: Number.POSITIVE_INFINITY });
    },
  };
}
