import type { Mistake, Mistakes, Mutant } from "../mutant.ts";
import { CLIENT } from "./client.ts";
import { FAST_PATH } from "./fast-path.ts";
import { PROMISES } from "./guarantees.ts";
import { JOBS } from "./jobs.ts";
import { QUORUM } from "./quorum.ts";
import { SCRIPTS } from "./scripts.ts";
import { UPDATES } from "./updates.ts";
import { WAITING } from "./waiting.ts";

export const MUTANTS: readonly Mutant[] = [
  ...mutants(SCRIPTS),
  ...mutants(FAST_PATH, { primitive: "mutex" }),
  ...mutants(WAITING),
  ...mutants(CLIENT),
  ...mutants(PROMISES),
  ...mutants(UPDATES),
  ...mutants(QUORUM, { primitive: "quorum" }),
  ...mutants(JOBS),
];

function mutants(mistakes: Mistakes, all: Partial<Mistake> = {}): Mutant[] {
  return Object.entries(mistakes).flatMap(([file, inFile]) =>
    Object.entries(inFile).map(([name, mistake]) => ({ name, file, ...mistake, ...all })),
  );
}
