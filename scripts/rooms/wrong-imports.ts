import { posix } from "node:path";
import { parseSync } from "rolldown/utils";
import { FLOORS } from "./floors.ts";

// All paths are relative to `packages/`.

const FLOOR_OF = new Map(FLOORS.flatMap((places, floor) => places.map((place) => [place, floor] as const)));

/** Tests and their helpers may import anything, and only they may import each other. */
export const FOR_TESTS = /\.test\.tsx?$|\/test-[^/]*\.ts$|\/(?:test-support|conformance)\//;

export function placeOf(file: string): string {
  return FLOOR_OF.has(file) ? file : posix.dirname(file);
}

/** Returns a message for each import of a source file that does not go down. */
export function findWrongImports(file: string, code: string): string[] {
  const place = placeOf(file);
  const floor = FLOOR_OF.get(place);
  if (floor === undefined) return [`${file}: give the folder ${place} a floor.`];
  const isBelow = (other: string) => (FLOOR_OF.get(other) ?? Number.POSITIVE_INFINITY) < floor;
  return importedSources(file, code)
    .filter((source) => FOR_TESTS.test(source) || !(placeOf(source) === place || isBelow(placeOf(source))))
    .map((source) => `${file} imports ${source}, which is not on a lower floor than ${place}.`);
}

function importedSources(file: string, code: string): string[] {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, code).module;
  const requests = [
    ...staticImports.map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports.flatMap(({ entries }) =>
      entries.flatMap(({ moduleRequest }) => moduleRequest?.value ?? []),
    ),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => code.slice(start + 1, end - 1)),
  ];
  const sources = requests.filter((request) => /^\..*\.tsx?$/.test(request));
  return [...new Set(sources.map((request) => posix.join(posix.dirname(file), request)))];
}
