import { aroundEach } from "vitest";
import { runTestAttempt } from "./isolate-failed-test-attempts.ts";

aroundEach((runTest, { task }) => runTestAttempt(task.name, runTest, () => task.result?.state === "fail"));
