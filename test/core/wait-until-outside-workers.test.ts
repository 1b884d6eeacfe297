import { expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createOnce } from "../../packages/sdk/cron/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

// A Lambda handler awaits what `waitUntil` collected, so an unanswered request there would outlast its own deadline.

onEveryEngine("waitUntil outside Workers", (fixture) => {
  const connect = () => restStore({ url: fixture.gateway.url, token: TOKEN });

  it("isn't given a release that the caller awaits", async () => {
    const waitUntil = vi.fn();
    const lease = await createLocks({ store: connect(), waitUntil }).acquire(fixture.name());
    expect(await lease.release()).toBe("released");
    expect(waitUntil).not.toHaveBeenCalled();
  });

  it("is given once's renewal, but not its first request", async () => {
    const waitUntil = vi.fn();
    const once = createOnce({ store: connect(), waitUntil });
    const { result: callsBeforeWork } = await once(fixture.name(), () => waitUntil.mock.calls.length);
    expect(callsBeforeWork).toBe(1);
  });
});
