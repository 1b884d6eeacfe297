import { parseArgs } from "node:util";
import { FAULT_KINDS, type FaultKind } from "../../packages/dev/testing/simulation/index.ts";
import { KINDS, type Kind, PRIMITIVE_NAMES } from "./primitives.ts";
import { SCENE_NAMES, type SceneName } from "./scenarios.ts";

export interface SimulateOptions {
  readonly seeds: number;
  readonly from: number;
  /** What to simulate. Default: a lock type chosen by the seed. */
  readonly primitive: Kind | undefined;
  /** Default: chosen by the seed. */
  readonly scene: SceneName | undefined;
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
                   quorum: over 3 or 5 servers; cron, once: the functions of holdfast/cron
  --scene S        ${SCENE_NAMES.join(", ")}; default: each seed has one of them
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
    seeds: whole("--seeds", values.seeds, 1, 10_000_000),
    from: whole("--from", values.from, 0, Number.MAX_SAFE_INTEGER),
    primitive: values.primitive === undefined ? undefined : oneOf("--primitive", values.primitive, KINDS),
    scene: values.scene === undefined ? undefined : oneOf("--scene", values.scene, SCENE_NAMES),
    faults: faultList(values.faults),
    mutants: values.mutants || values.mutant !== undefined,
    mutant: values.mutant,
    jobs: whole("--jobs", values.jobs, 1, 64),
  };
}

function whole(name: string, text: string, least: number, most: number): number {
  const value = Number(text);
  if (text === "" || !Number.isInteger(value) || value < least || value > most)
    throw new Error(`${name} must be a whole number from ${least} to ${most}.`);
  return value;
}

function oneOf<Name extends string>(option: string, text: string, names: readonly Name[]): Name {
  const found = names.find((name) => name === text);
  if (!found) throw new Error(`${option}: ${text} is none of ${names.join(", ")}.`);
  return found;
}

function faultList(text: string): readonly FaultKind[] {
  if (text === "all") return FAULT_KINDS;
  if (text === "none") return [];
  return text.split(",").map((name) => oneOf("--faults", name, FAULT_KINDS));
}
