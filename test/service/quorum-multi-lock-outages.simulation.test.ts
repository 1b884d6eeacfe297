import { describe, expect, it } from "vitest";
import type { AcquireOptions, Lease } from "../../packages/sdk/core/index.ts";
import { withAttemptId } from "../support/multi-lock-attempt-id.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, useVirtualService } from "./virtual-service.ts";

const { startInstance } = useVirtualService();
const NAMES = ["a", "b", "c"];
const NO_DEADLINE = { waitMs: Number.POSITIVE_INFINITY };
const OWN_ID = withAttemptId("attempt-of-mine");
const NODES_DOWN = { "the service": 0, "every node": 3 } as const;

/** Waits for a busy lock, which is released as the outage starts. A call that outlasts the outage gets the locks. */
async function acquireDuringOutage(
  unreachable: keyof typeof NODES_DOWN,
  outageMs: number,
  options: AcquireOptions,
): Promise<Lease> {
  const service = await startInstance("a quorum");
  const holder = await clientOf(await startInstance("a quorum")).acquire("b");
  let outageEndsAt = 0;
  const isDown = () => Date.now() < outageEndsAt;
  service.link = ({ node, deliver }) =>
    isDown() && node < NODES_DOWN[unreachable] ? dropRequest() : deliver();
  const client = clientOf({
    async fetch(request) {
      await sleep(10);
      if (isDown() && unreachable === "the service") return dropRequest();
      const response = await service.fetch(request);
      if (outageEndsAt === 0) {
        outageEndsAt = Date.now() + outageMs;
        await holder.release();
      }
      return response;
    },
  });
  return client.acquireAll(NAMES, options);
}

// A vote that only a minority receives can end the attempt. So the outcome varies if two nodes are down, or if the
// caller has its own attempt ID and the nodes come back during a vote.
describe.each([
  ["the service", "a generated ID", {}],
  ["the service", "its own ID", OWN_ID],
  ["every node", "a generated ID", {}],
] as const)("acquireAll through a quorum service that loses %s, with %s", (unreachable, _, options) => {
  it("waits through a two-minute outage", async () => {
    const lease = await acquireDuringOutage(unreachable, 120_000, { ...NO_DEADLINE, ...options });
    expect(lease.names).toEqual(NAMES);
  });

  it("gives up during a four-minute outage", async () => {
    await expect(
      acquireDuringOutage(unreachable, 240_000, { ...NO_DEADLINE, ...options }),
    ).rejects.toMatchObject({
      code: "unavailable",
    });
  });
});
