import { nightlyNotice, RUNS_ALL_TESTS } from "../../../support/all-tests.ts";
import { compareSeeds } from "./register-seed-tests.ts";

// Merges compare the two paths in both-paths.simulation.test.ts and lua-fast-path.simulation.test.ts.
if (!RUNS_ALL_TESTS)
  console.warn(nightlyNotice("the comparison of the fast and general paths over many seeds"));

compareSeeds(50, 250, { mustReachAll: true, comparesPaths: RUNS_ALL_TESTS });
