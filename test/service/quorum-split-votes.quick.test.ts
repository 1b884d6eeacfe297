import { expect, it } from "vitest";
import { lockService } from "../../packages/service/server/index.ts";
import { createExecutionContext, OPERATOR_KEY, send } from "../../packages/service/server/test-service.ts";
import { useVirtualQuorum } from "../core/quorum/support/virtual-quorum.ts";
import { TOKEN } from "../support/fixture.ts";

const { nodes, singleNode } = useVirtualQuorum();

it("the lock service grants a retry with the same attempt ID after a split vote", async () => {
  const connectionTo = (i: number) => ({ url: nodes[i]?.url ?? "", token: TOKEN });
  const app = lockService({
    redis: connectionTo(3),
    nodes: [0, 1, 2].map(connectionTo),
    operatorKey: OPERATOR_KEY,
  });
  const backgroundTasks: Promise<unknown>[] = [];
  const body = { waitMs: 0, attemptId: "attempt-of-mine", owner: "owner-of-mine" };
  const acquire = () =>
    send(app, "POST", "/v1/locks/a/acquire", { body }, createExecutionContext(backgroundTasks));

  const rivalVotes = await Promise.all([0, 1].map((i) => singleNode(i).acquire("a")));
  expect(await acquire()).toMatchObject({ status: 503, json: { code: "unavailable" } });
  await Promise.all([...backgroundTasks, ...rivalVotes.map((vote) => vote.release())]);
  expect(await acquire()).toMatchObject({ status: 200 });
});
