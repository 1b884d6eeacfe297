import { scenarios } from "../scenarios/index.ts";
import { createContext, runScenario, type ScenarioConfig } from "../scenarios/scenario.ts";

// Host for workerd. Runs one scenario per request because requests can't share connections.

interface RunRequest {
  readonly scenario: string;
  readonly setting: ScenarioConfig;
}

export default {
  async fetch(
    request: Request,
    _env: unknown,
    ctx: { waitUntil(promise: Promise<unknown>): void },
  ): Promise<Response> {
    const { scenario: scenarioName, setting } = (await request.json()) as RunRequest;
    const scenario = scenarios.find(({ name }) => name === scenarioName);
    if (!scenario) return new Response("no such scenario", { status: 404 });
    const context = createContext(setting, { waitUntil: (promise) => ctx.waitUntil(promise) });
    return Response.json(await runScenario(scenario, context));
  },
};
