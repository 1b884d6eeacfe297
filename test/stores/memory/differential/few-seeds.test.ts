import { compareSeeds } from "./register-seed-tests.ts";

compareSeeds(2, 150);
