import { aroundEach } from "vitest";
import { runTestAttempt } from "./retry-isolation.ts";

aroundEach((runTest, { task }) => runTestAttempt(task.name, runTest, () => task.result?.state === "fail"));
