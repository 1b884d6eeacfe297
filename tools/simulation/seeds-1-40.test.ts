import { describeSeeds } from "./register-seed-tests.ts";

describeSeeds(1, 40);
