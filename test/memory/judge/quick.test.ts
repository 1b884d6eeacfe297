import { judgeSeeds } from "./seeds.ts";

judgeSeeds(10, 150);
