import { expect, it } from "vitest";
import { RELEASE } from "../release.ts";
import { upgradeExamples } from "./upgrade-examples.ts";

const EXAMPLES = [{ code: "survey(store)" }, { code: "other()" }];
const BREAKS = [{ step: "Replace `survey` with `listLocks`", edit: ["survey(", "listLocks("] }] as const;
const HEADING = `### Upgrade from ${RELEASE}\n\n`;
const STEP = "- Replace `survey`\n  with `listLocks`.\n";

it("edits the examples if the changelog has the upgrade step", () => {
  expect(upgradeExamples(EXAMPLES, BREAKS, HEADING + STEP)).toEqual([
    { code: "listLocks(store)" },
    { code: "other()" },
  ]);
});

it.each([
  ["missing", HEADING],
  ["in an earlier section", STEP + HEADING],
  ["in a later section", `${HEADING}### Locks\n\n${STEP}`],
])("doesn't excuse a break if its step is %s", (_, changelog) => {
  expect(() => upgradeExamples(EXAMPLES, BREAKS, changelog)).toThrow("has no step");
});

it("rejects a break that no example needs", () => {
  expect(() => upgradeExamples(EXAMPLES.slice(1), BREAKS, HEADING + STEP)).toThrow("No example needs");
});
