import { describe, expect, it } from "vitest";
import { createLocks, type Locks } from "../../packages/sdk/core/index.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, type Instance, useVirtualService } from "./virtual-service.ts";

const { startInstance } = useVirtualService();
const attemptId = "order-42";

describe.each<[string, (service: Instance) => Locks]>([
  ["the SDK", ({ store }) => createLocks({ store })],
  ["the client", (service) => clientOf(service)],
])("acquireAll in %s", (_, connectTo) => {
  it.each([{ names: ["a"] }, { names: ["a", "b"] }])(
    "P1 rejects an attemptId for $names",
    async ({ names }) => {
      const locks = connectTo(await startInstance("one database"));
      // @ts-expect-error: `attemptId` isn't an option.
      await expect(locks.acquireAll(names, { waitMs: 0, attemptId })).rejects.toMatchObject({
        code: "invalid-argument",
        message: expect.stringContaining("acquireAll doesn't accept attemptId"),
      });
      expect(await locks.acquireAll(names, { waitMs: 0 })).toMatchObject({ names });
    },
  );
});

it("the service returns the same lease to a retry of a multi-lock request that waited", async () => {
  const service = await startInstance("one database");
  const holder = await clientOf(service).acquire("b");
  const acquire = () => service.post("leases/acquire", { names: ["a", "b"], attemptId, waitMs: 5000 });
  const [first] = await Promise.all([acquire(), sleep(1000).then(() => holder.release())]);
  const { owner, fence } = first.json.lease;
  expect((await acquire()).json.lease).toMatchObject({ attemptId, owner, fence });
});
