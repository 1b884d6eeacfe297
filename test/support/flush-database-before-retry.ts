import { beforeEach } from "vitest";
import type { Gateway } from "../../packages/dev/gateway/index.ts";

/** Clears the shared database before a retry, so tests with fixed names don't find leftover data. */
export function clearBeforeRetry(getGateway: () => Pick<Gateway, "command">): void {
  beforeEach(async ({ task }) => {
    if (task.result?.retryCount) await getGateway().command("FLUSHALL");
  });
}
