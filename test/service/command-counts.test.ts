import { expect, onTestFinished, test } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { RedisClient } from "../../packages/service/server/instance/redis-client.ts";
import { sendAndWait } from "../../packages/service/server/test-service.ts";
import { ISSUER, signToken } from "../client/sign-jwt.ts";

const OPERATOR_KEY = "operator-key-for-tests";

test("acquire and extend each cost one more Redis command with a user's JWT than with the operator key", async () => {
  const gateway = await startGateway({ port: 0, tokens: "t" });
  onTestFinished(() => gateway.close());
  const redis = { url: gateway.url, token: "t" };
  const app = lockService({ redis, operatorKey: OPERATOR_KEY, history: false, jwt: [ISSUER] });

  async function billed(token: string, path: string): Promise<number> {
    const works: Promise<unknown>[] = [];
    const waitUntil = (work: Promise<unknown>) => void works.push(work);
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const body = JSON.stringify({ owner: "the-owner-token", ttlMs: 30_000 });
    await gateway.meter.reset();
    const context = { waitUntil, passThroughOnException() {}, props: {} };
    const response = await app.request(`/v1/locks/${path}`, { method: "POST", headers, body }, {}, context);
    expect(response.status).toBe(200);
    while (works.length > 0) await Promise.all(works.splice(0));
    return (await gateway.meter.read()).billedCommands;
  }

  async function costs(token: string, name: string) {
    const acquire = await billed(token, `${name}/acquire`);
    // The first extension also indexes the lock for listing.
    await billed(token, `${name}/extend`);
    return { acquire, extend: await billed(token, `${name}/extend`) };
  }

  await costs(OPERATOR_KEY, "loads-the-scripts");
  const { acquire, extend } = await costs(OPERATOR_KEY, "a");
  expect(await costs(await signToken("ann"), "b")).toEqual({ acquire: acquire + 1, extend: extend + 1 });
});

test("a logged denial costs two Redis commands, and its log expires", async () => {
  const gateway = await startGateway({ port: 0, tokens: "t" });
  onTestFinished(() => gateway.close());
  const redis = { url: gateway.url, token: "t" };
  const app = lockService({ redis, operatorKey: OPERATOR_KEY });
  await gateway.meter.reset();
  expect((await sendAndWait(app, "GET", "/v1/locks", { token: "wrong" })).status).toBe(401);
  expect((await gateway.meter.read()).billedCommands).toBe(2);
  const { json } = await sendAndWait(app, "GET", "/v1/audit?kind=refusals", { token: OPERATOR_KEY });
  expect(json.entries).toMatchObject([{ action: "refused" }]);
  expect(await new RedisClient(redis).ttl("holdfast:svc:audit-refusals")).toBeGreaterThan(0);
});
