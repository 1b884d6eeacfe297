import { parseArgs } from "node:util";
import { FAULT_KINDS, type FaultKind } from "../../packages/dev/testing/simulation/index.ts";
import { PRIMITIVE_NAMES, SIMULATION_KINDS, type SimulationKind } from "./requests-by-lock-kind.ts";
import { SCENARIO_NAMES, type ScenarioName } from "./scenarios.ts";

export interface SimulateOptions {
  readonly seeds: number;
  readonly from: number;
  /** What to simulate. Default: a lock type chosen by the seed. */
  readonly primitive: SimulationKind | undefined;
  /** Default: chosen by the seed. */
  readonly scene: ScenarioName | undefined;
  readonly faults: readonly FaultKind[];
  readonly mutants: boolean;
  /** Runs only this mutant. */
  readonly mutant: string | undefined;
  readonly jobs: number;
}

export const USAGE = `npm run simulate -- [options]

  --seeds N        how many runs (default 100)
  --from N         the first seed (default 1)
  --primitive P    ${PRIMITIVE_NAMES.join(", ")}; default: each seed has one of them.
                   quorum: over 3 or 5 servers; late-quorum: with requests up to ten minutes late;
                   cron, once: the functions of holdfast/cron
  --scene S        ${SCENARIO_NAMES.join(", ")}; default: each seed has one of them
  --faults LIST    all (default), none, or some of: ${FAULT_KINDS.join(", ")}
  --mutants        test each deliberate bug in the scripts and the SDK, and show which seed finds it
  --mutant NAME    the same for one of these bugs
  --jobs N         parallel runs, each on its own core (default 1)`;

/** @throws Error that describes the invalid argument. */
export function parseOptions(args: readonly string[]): SimulateOptions | "help" {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: { type: "string", default: "100" },
      from: { type: "string", default: "1" },
      primitive: { type: "string" },
      scene: { type: "string" },
      faults: { type: "string", default: "all" },
      mutants: { type: "boolean", default: false },
      mutant: { type: "string" },
      jobs: { type: "string", default: "1" },
      help: { type: "boolean", default: false },
    },
  });
  if (values.help) return "help";
  return {
    seeds: parseInteger("--seeds", values.seeds, 1, 10_000_000),
    from: parseInteger("--from", values.from, 0, Number.MAX_SAFE_INTEGER),
    primitive:
      values.primitive === undefined
        ? undefined
        : parseChoice("--primitive", values.primitive, SIMULATION_KINDS),
    scene: values.scene === undefined ? undefined : parseChoice("--scene", values.scene, SCENARIO_NAMES),
    faults: parseFaults(values.faults),
    mutants: values.mutants || values.mutant !== undefined,
    mutant: values.mutant,
    jobs: parseInteger("--jobs", values.jobs, 1, 64),
  };
}

function parseInteger(name: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (text === "" || !Number.isInteger(value) || value < min || value > max)
    throw new Error(`${name} must be a whole number from ${min} to ${max}.`);
  return value;
}

function parseChoice<Name extends string>(option: string, text: string, names: readonly Name[]): Name {
  const found = names.find((name) => name === text);
  if (!found) throw new Error(`${option}: ${text} is none of ${names.join(", ")}.`);
  return found;
}

function parseFaults(text: string): readonly FaultKind[] {
  if (text === "all") return FAULT_KINDS;
  if (text === "none") return [];
  return text.split(",").map((name) => parseChoice("--faults", name, FAULT_KINDS));
}
