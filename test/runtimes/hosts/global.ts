import { scenarios } from "../scenarios/index.ts";
import {
  createContext,
  type Report,
  runScenario,
  type ScenarioConfig,
  type ScenarioContext,
} from "../scenarios/scenario.ts";

// Host for browser pages and VM scripts, where the test calls a global function.

export type RunByName = (name: string, config: ScenarioConfig) => Promise<Report | undefined>;

let context: Omit<ScenarioContext, "name"> | undefined;

const runByName: RunByName = async (name, config) => {
  context ??= createContext(config);
  const scenario = scenarios.find((candidate) => candidate.name === name);
  return scenario && runScenario(scenario, context);
};

Object.assign(globalThis, { runByName });
