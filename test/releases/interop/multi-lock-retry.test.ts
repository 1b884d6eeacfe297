import { describe, it } from "vitest";
import { expectLeaseToSurvive, OVERLAPS } from "../../service/overlapping-requests.ts";
import { useVirtualService } from "../../service/virtual-service.ts";
import { versionPairs } from "../../support/mixed-versions.ts";

const { startInstance } = useVirtualService();

describe.each(versionPairs)(
  "a multi-lock timeout beside the release's service: %s",
  (_, { first, second }) => {
    describe.each(["one database", "a cluster", "a quorum"] as const)("on %s", (store) => {
      it.each(OVERLAPS)("P1 spares the lease that the other version returned: %j", async (overlap) => {
        const slow = await startInstance(store, first.hono.lockService);
        await expectLeaseToSurvive(slow, await startInstance(store, second.hono.lockService), overlap);
      });
    });
  },
);
