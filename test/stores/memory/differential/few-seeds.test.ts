import { compareSeeds } from "./register-seed-tests.ts";

compareSeeds(6, 150);
