import { aroundEach } from "vitest";
import { runTry } from "./attempts.ts";

aroundEach((runTest, { task }) => runTry(task.name, runTest, () => task.result?.state === "fail"));
