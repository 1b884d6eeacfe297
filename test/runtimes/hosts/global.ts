import { scenarios } from "../scenarios/index.ts";
import { createWorld, type Report, runScenario, type Setting, type World } from "../scenarios/scenario.ts";

// Host for browser pages and VM scripts, where the test calls a global function.

export type RunByName = (name: string, setting: Setting) => Promise<Report | undefined>;

let world: Omit<World, "name"> | undefined;

const runByName: RunByName = async (name, setting) => {
  world ??= createWorld(setting);
  const scenario = scenarios.find((one) => one.name === name);
  return scenario && runScenario(scenario, world);
};

Object.assign(globalThis, { runByName });
