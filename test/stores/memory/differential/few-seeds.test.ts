import { compareSeeds } from "./seeds.ts";

compareSeeds(6, 150);
