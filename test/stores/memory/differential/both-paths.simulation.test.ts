import { compareSeeds } from "./register-seed-tests.ts";

// Unlike many-seeds.simulation.test.ts, this compares the fast and general paths on every merge.
compareSeeds(6, 150);
