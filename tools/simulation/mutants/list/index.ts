import type { Mutant, Mutation, MutationsByFile } from "../mutant.ts";
import { CLIENT_MUTATIONS } from "./client.ts";
import { FAST_PATH_MUTATIONS } from "./fast-path.ts";
import { GUARANTEE_MUTATIONS } from "./guarantees.ts";
import { JOB_MUTATIONS } from "./jobs.ts";
import { QUORUM_MUTATIONS } from "./quorum.ts";
import { SCRIPT_MUTATIONS } from "./scripts.ts";
import { UPDATE_MUTATIONS } from "./updates.ts";
import { WAITING_MUTATIONS } from "./waiting.ts";

export const MUTANTS: readonly Mutant[] = [
  ...toMutants(SCRIPT_MUTATIONS),
  ...toMutants(FAST_PATH_MUTATIONS, { primitive: "mutex" }),
  ...toMutants(WAITING_MUTATIONS),
  ...toMutants(CLIENT_MUTATIONS),
  ...toMutants(GUARANTEE_MUTATIONS),
  ...toMutants(UPDATE_MUTATIONS),
  ...toMutants(QUORUM_MUTATIONS, { primitive: "quorum" }),
  ...toMutants(JOB_MUTATIONS),
];

function toMutants(mutations: MutationsByFile, overrides: Partial<Mutation> = {}): Mutant[] {
  return Object.entries(mutations).flatMap(([file, fileMutations]) =>
    Object.entries(fileMutations).map(([name, mutation]) => ({ name, file, ...mutation, ...overrides })),
  );
}
