import { judgeSeeds } from "./seeds.ts";

judgeSeeds(50, 250, { mustReachAll: true });
