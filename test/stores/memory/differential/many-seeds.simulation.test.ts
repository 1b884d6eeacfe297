import { compareSeeds } from "./seeds.ts";

compareSeeds(50, 250, { mustReachAll: true });
