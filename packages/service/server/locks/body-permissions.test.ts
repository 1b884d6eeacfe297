import { expect, test } from "vitest";
import { expectProblem, newToken, recordingClient, testService } from "../test-service.ts";

const service = testService();
const claim = () => ({ owner: newToken(), attemptId: newToken() });

test.each<[string, (names: string[]) => object]>([
  ["/v1/leases/acquire", (names) => ({ names })],
  ["/v1/leases/withdraw", (names) => ({ names, ...claim() })],
  ["/v1/leases/extend", (names) => ({ leases: names.map((name) => ({ name, ttlMs: 1000, ...claim() })) })],
  ["/v1/leases/release", (names) => ({ leases: names.map((name) => ({ name, fence: 1 })), ...claim() })],
  ["/v1/tasks/again", (names) => ({ runs: names.map((job) => ({ job, occurrence: "first" })) })],
])("POST %s returns 403 if any name in the batch is outside the API key's prefixes", async (path, toBody) => {
  const { call, newKey } = recordingClient(service.options());
  const { key } = await newKey({ scopes: ["locks:acquire", "locks:admin"], prefixes: ["web:", "cron:web:"] });
  const post = (names: string[]) => call("POST", path, { token: key, body: toBody(names) });
  const names = ["web:1", "web:2", "web:3"];
  for (const i of names.keys()) expectProblem(await post(names.with(i, "api:1")), 403, "forbidden");
  expect((await post(names)).status).toBeLessThan(300);
});

test("POST /v1/watch streams a wake-up channel only with the locks:acquire scope", async () => {
  const { app, newKey } = recordingClient(service.options());
  const body = JSON.stringify({ names: ["report"], channel: `wake:${"a".repeat(22)}` });
  const statuses: number[] = [];
  for (const { key } of [
    await newKey({ scopes: ["locks:read"] }),
    await newKey({ scopes: ["locks:read", "locks:acquire"] }),
  ]) {
    const headers = { authorization: `Bearer ${key}`, "content-type": "application/json" };
    const response = await app.request("/v1/watch", { method: "POST", headers, body });
    statuses.push(response.status);
    await response.body?.cancel();
  }
  expect(statuses).toEqual([403, 200]);
});
