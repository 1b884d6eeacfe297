import { aroundEach } from "vitest";
import { runAttempt } from "./attempts.ts";

aroundEach((runTest, { task }) => runAttempt(task.name, runTest, () => task.result?.state === "fail"));
