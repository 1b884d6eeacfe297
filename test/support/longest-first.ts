import { BaseSequencer, type TestSpecification } from "vitest/node";

/** The files that take a large part of their group's time. */
const LONG = [
  "test/browser/keeping.test.ts",
  "test/core/waiting/dead-with-holder.test.ts",
  "test/docs/snippets.test.ts",
  "test/install/installs.test.ts",
  "test/install/workspace.test.ts",
  "test/service/dashboard/dashboard.test.ts",
  "test/stores/memory/judge/long.test.ts",
  "tools/simulation/mutants/mutants.test.ts",
];

/** In a fresh clone, Vitest knows no durations and orders files by size. A long one that starts last then runs alone. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const group = ({ project }: TestSpecification) => project.config.sequence.groupOrder;
    const rank = ({ moduleId }: TestSpecification) => (LONG.some((path) => moduleId.endsWith(path)) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => group(a) - group(b) || rank(a) - rank(b));
  }
}
