import type { Mutant, Mutation, MutationsByFile } from "../load-mutant.ts";
import { GUARANTEE_MUTATIONS } from "./guarantee-mutations.ts";
import { JOB_MUTATIONS } from "./job-mutations.ts";
import { SCRIPT_MUTATIONS } from "./lease-script-mutations.ts";
import { FAST_PATH_MUTATIONS } from "./mutex-fast-path-mutations.ts";
import { QUORUM_MUTATIONS } from "./quorum-mutations.ts";
import { CLIENT_MUTATIONS } from "./sdk-mutations.ts";
import { UPDATE_MUTATIONS } from "./update-mutations.ts";
import { WAITING_MUTATIONS } from "./wait-queue-mutations.ts";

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
