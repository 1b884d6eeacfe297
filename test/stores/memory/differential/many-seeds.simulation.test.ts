import { compareSeeds } from "./register-seed-tests.ts";

compareSeeds(50, 250, { mustReachAll: true });
