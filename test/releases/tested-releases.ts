import { nightlyNotice, RUNS_ALL_TESTS } from "../support/all-tests.ts";
import { RELEASE_COMMITS, RELEASES_WITH_NEW_FORMATS, type ReleaseName } from "./commits.ts";

const ALL_NAMES = Object.keys(RELEASE_COMMITS) as ReleaseName[];

const isTested = (name: ReleaseName) =>
  RUNS_ALL_TESTS || name === ALL_NAMES.at(-1) || RELEASES_WITH_NEW_FORMATS.includes(name);

/** The releases that this run tests, oldest first. */
export const RELEASES: readonly { name: ReleaseName; commit: string }[] = ALL_NAMES.filter(isTested).map(
  (name) => ({ name, commit: RELEASE_COMMITS[name] }),
);

const untested = ALL_NAMES.filter((name) => !isTested(name));
if (untested.length > 0) console.warn(nightlyNotice(`tests against ${untested.join(", ")}`));
