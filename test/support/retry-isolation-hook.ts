import { aroundEach } from "vitest";
import { runAttempt } from "./retry-isolation.ts";

aroundEach((runTest, { task }) => runAttempt(task.name, runTest, () => task.result?.state === "fail"));
