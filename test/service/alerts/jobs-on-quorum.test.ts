import { expect, it, onTestFinished } from "vitest";
import { createLocks, foundQuorum, quorumStore, restStore } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { type Fixture, onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { startVirtualGateway } from "../../support/virtual-time/socketless-gateway.ts";
import { MINUTE_MS, startAlertsFixture } from "./service-with-webhook-fixture.ts";

/** Starts a service on a quorum, and a cron client that uses the same nodes for locks. */
async function startOnQuorum(fixture: Fixture, { nodeCount = 3, otherKeys = 0 } = {}) {
  const nodes = [];
  for (let i = 0; i < nodeCount; i++) {
    const node = await startVirtualGateway(TOKEN);
    onTestFinished(() => node.close());
    for (let from = 0; from < otherKeys; from += 2000)
      await node.command(
        "MSET",
        ...Array.from({ length: 2000 }, (_, n) => [`session:${from + n}`, "x"]).flat(),
      );
    nodes.push({ url: node.url, token: TOKEN });
  }
  let isKilled = false;
  const platform = globalThis.fetch;
  const fetch: typeof platform = (input, init) =>
    isKilled ? Promise.reject(new Error("killed")) : platform(input, init);
  const scene = await startAlertsFixture(fixture, { nodes });
  const { namespace } = scene;
  const stores = nodes.map((node) => restStore({ ...node, fetch }));
  await foundQuorum(stores, { namespace });
  const cron = createCron({
    store: restStore({ url: fixture.gateway.url, token: TOKEN, fetch }),
    namespace,
    locks: createLocks({ store: quorumStore(stores), namespace }),
  });
  return {
    scene,
    /** Starts a run that never finishes. Resolves once it's running. */
    begin: (job: string) =>
      new Promise<void>((begun, refused) => {
        const run = cron.run({ job, occurrence: "first" }, () => {
          begun();
          return new Promise<void>(() => {});
        });
        run.then(refused, refused);
      }),
    kill() {
      isKilled = true;
    },
  };
}

onEveryEngine("monitoring jobs whose locks are stored on a quorum", (fixture) => {
  it("reports a job as running while it holds its lock, and as crashed after the lock expires", async () => {
    const { scene, begin, kill } = await startOnQuorum(fixture);
    onTestFinished(kill);
    await begin("backup");
    await sleep(90_000);
    await scene.advanceMinutes(1);
    const running = { state: "running", error: null };
    expect(scene.alerts).toEqual([]);
    expect((await scene.call("GET", "/v1/jobs")).json.jobs).toMatchObject([running]);
    expect((await scene.call("GET", "/v1/jobs/backup")).json).toMatchObject(running);
    expect((await scene.call("GET", "/v1/stuck")).json.jobs).toMatchObject({ total: 1, inTrouble: 0 });
    const runAgain = () => scene.call("POST", "/v1/jobs/backup/again", { body: { occurrence: "first" } });
    expect((await runAgain()).json).toEqual({ state: "running" });

    kill();
    await scene.advanceMinutes(17);
    expect(scene.alerts).toMatchObject([{ text: expect.stringContaining("(a run was cut off)") }]);
    expect((await runAgain()).json).toEqual({ state: "reopened" });
  });

  it("/healthz, /v1/jobs, /v1/stuck, and /metrics each make fewer than 50 requests with 20 running jobs", async () => {
    const { scene, begin, kill } = await startOnQuorum(fixture);
    onTestFinished(kill);
    for (let i = 0; i < 20; i++) await begin(`import-${i}`);
    await sleep(90_000);
    for (const path of ["/healthz", "/v1/jobs", "/v1/stuck", "/metrics"]) {
      const { status, requests } = await scene.call("GET", path);
      expect(status).toBe(200);
      expect(requests).toBeLessThan(50);
    }
    expect(scene.alerts).toEqual([]);
  });

  it.each([
    { nodeCount: 3, otherKeys: 80_000 },
    { nodeCount: 5, otherKeys: 40_000 },
  ])(
    "an alert check makes fewer than 50 requests while scanning $nodeCount nodes with many keys",
    async (size) => {
      const { scene, begin, kill } = await startOnQuorum(fixture, size);
      onTestFinished(kill);
      await begin("import");
      await scene.fail("backup");
      await sleep(90_000);
      for (let minute = 0; minute < 6; minute++) {
        expect((await scene.call("GET", "/healthz")).requests).toBeLessThan(50);
        expect(scene.alerts).toMatchObject([{ name: "backup" }]);
        await sleep(MINUTE_MS);
      }
      expect((await scene.call("GET", "/v1/stuck")).json.locks).toMatchObject({ total: 1, complete: true });
    },
  );
});
