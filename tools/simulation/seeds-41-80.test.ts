import { describeSeeds } from "./register-seed-tests.ts";

describeSeeds(41, 80);
