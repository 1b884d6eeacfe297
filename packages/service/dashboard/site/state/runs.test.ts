import { expect, test } from "vitest";
import {
  describeProblem,
  findLatest,
  findState,
  listFailures,
  type Run,
  type RunState,
  stateOfJob,
} from "./runs.ts";

const run = (state: RunState, startedAt: number, more: Partial<Run> = {}) =>
  ({ id: `${startedAt}`, occurrence: `${startedAt}`, state, startedAt, error: null, ...more }) as Run;
const ago = (at: number) => `${100 - at} s`;
const full = { error: "Error: no space left\n    at backup" };

test.each([
  ["an old success", true, [run("succeeded", 10)], "missed", /^hasn't run for 90 s; check/],
  ["a failure", true, [run("failed", 20, full), run("succeeded", 10)], "failed", /^Error: no space left$/],
  [
    "an error that begins with an empty line",
    false,
    [run("failed", 20, { error: "Error: \n\n  Invalid call \r\nmore" })],
    "failed",
    /^Error: Invalid call$/,
  ],
  ["a skipped delivery after it", false, [run("skipped", 30), run("failed", 20, full)], "failed", /no space/],
  ["a killed process", false, [run("abandoned", 20)], "abandoned", /^a run was interrupted/],
  ["a run that is due and succeeded", false, [run("succeeded", 10)], "succeeded", undefined],
] as const)("%s: overdue %s", (_, overdue, runs, state, problem) => {
  const job = { overdue, lastSucceededAt: 10, runs };
  expect(stateOfJob(job)).toBe(state);
  if (problem === undefined) expect(describeProblem(job, ago)).toBeUndefined();
  else expect(describeProblem(job, ago)).toMatch(problem);
});

test("an error is shown although later runs were missed, if the service sends it", () => {
  const job = { overdue: true, lastSucceededAt: 10, state: "missed", error: full.error } as const;
  expect([stateOfJob(job), describeProblem(job, ago)]).toEqual(["missed", "Error: no space left"]);
});

test("only the latest failure of an occurrence that has not succeeded can run again", () => {
  const [a, b] = [{ occurrence: "a" }, { occurrence: "b" }];
  const runs = [run("failed", 40, a), run("succeeded", 30, b), run("failed", 20, b), run("failed", 10, a)];
  expect(listFailures(runs).map(({ id }) => id)).toEqual(["40"]);
});

test("the worst outcome of several occurrences counts, and failures before a success do not", () => {
  const a = { occurrence: "a" };
  const retried = [run("skipped", 30, a), run("succeeded", 20, a), run("failed", 10, a)];
  expect(findState(retried)).toBe("succeeded");
  expect(findState([...retried, run("abandoned", 15)])).toBe("abandoned");
  expect(findState([run("skipped", 15)])).toBe("skipped");
  expect(findLatest(retried)?.state).toBe("succeeded");
});
