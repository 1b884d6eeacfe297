import { expect, it } from "vitest";
import { cronClient } from "../cron/client-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";

onEveryEngine("a running once key's lock", (f) => {
  it.each([false, true])("names the client's host (separate lock requests: %s)", async (isSeparate) => {
    const { locks } = f.client();
    const { once } = cronClient(f, { host: "web-2", ...(isSeparate && { locks }) });
    const key = f.name();
    const outcome = await once(key, async () => (await locks.inspect(`once:${key}`)).holders[0]?.metadata);
    expect(outcome).toMatchObject({ result: { host: "web-2" } });
  });
});
