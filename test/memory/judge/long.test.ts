import { judgeSeeds } from "./seeds.ts";

judgeSeeds(100, 250);
