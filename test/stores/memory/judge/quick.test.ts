import { judgeSeeds } from "./seeds.ts";

judgeSeeds(6, 150);
