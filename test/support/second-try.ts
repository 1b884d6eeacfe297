import { beforeEach } from "vitest";
import type { Gateway } from "../../packages/dev/gateway/index.ts";

/** For tests with fixed names on a shared database: a second try would find what the first one has left there. */
export function clearBeforeSecondTry(gateway: () => Pick<Gateway, "command">): void {
  beforeEach(async ({ task }) => {
    if (task.result?.retryCount) await gateway().command("FLUSHALL");
  });
}
