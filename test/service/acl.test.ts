import { readFileSync } from "node:fs";
import type { Hono } from "hono";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { cronCommands } from "../../packages/sdk/client/cron/index.ts";
import { createClient } from "../../packages/sdk/client/index.ts";
import { createCronOver, createOnceOver } from "../../packages/sdk/cron/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { OPERATOR_KEY, sendAndWait } from "../../packages/service/server/test-service.ts";
import { clearBeforeRetry } from "../support/flush-database-before-retry.ts";

// Tests a token with exactly the permissions in docs/reference/settings.md. On the real engine, the gateway uses a
// matching ACL user.

const page = readFileSync(new URL("../../docs/reference/settings.md", import.meta.url), "utf8");
const rulesIn = (pattern: RegExp) =>
  pattern.exec(page)?.[1]?.split(" ") ?? expect.fail(`settings.md doesn't match ${pattern}`);
const documented = rulesIn(/^ACL SETUSER service on >TOKEN (.+)$/m);
/** Permissions for locks and jobs are tested in separate files. */
const tested = [...rulesIn(/^ACL SETUSER locks on >TOKEN (.+)$/m), ...rulesIn(/^\| Cron jobs \| `(.+?)`/m)];
/** Commands that only the gateway and this test use. */
const OWN = ["+acl", "+command", "+info"];

let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway({ port: 0 });
});
afterAll(() => gateway?.close());
clearBeforeRetry(() => gateway);
afterEach(() => restrict("allkeys", "allchannels", "+@all"));

const restrict = (...rules: string[]) => gateway.command("ACL", "SETUSER", "default", ...rules, ...OWN);

/** Exercises every service feature that sends commands. Returns the failed requests. */
async function everything(): Promise<string[]> {
  const redis = { url: gateway.url, token: "local-token" };
  const troubles: string[] = [];
  const app: Hono = lockService({
    redis,
    operatorKey: OPERATOR_KEY,
    onEvent: (event) => void (event.type === "trouble" && troubles.push(`trouble ${event.during}`)),
  });
  const statuses: string[] = [];
  let token = OPERATOR_KEY;
  const ask = async (method: string, path: string, body?: object) => {
    const { status, json, text } = await sendAndWait(app, method, path, { token, body });
    if (status >= 300) statuses.push(`${method} ${path}: ${status} ${text}`);
    return json;
  };
  const rateLimit = { requests: 1000, windowMs: 60_000 };
  const rights = { scopes: ["locks:acquire", "locks:read", "locks:admin"], prefixes: [""], rateLimit };
  const made = await ask("POST", "/v1/keys", { label: "acl", tenant: "acme", ...rights });
  for (const key of [OPERATOR_KEY, made.key]) {
    token = key;
    const { lease } = await ask("POST", "/v1/locks/a/acquire", { waitMs: 0 });
    const waiting = ask("POST", "/v1/locks/a/acquire", { waitMs: 5000 });
    await ask("POST", "/v1/locks/a/extend", lease && { owner: lease.owner, attemptId: lease.attemptId });
    await ask("POST", "/v1/locks/a/release", lease && { owner: lease.owner, attemptId: lease.attemptId });
    await waiting;
    await ask("DELETE", "/v1/locks/a", { reason: "over" });
    await ask("POST", "/v1/locks/s/acquire", { kind: "semaphore", permits: 2 });
    await ask("POST", "/v1/locks/s/resize", { permits: 3 });
    await ask("POST", "/v1/locks/r/acquire", { kind: "read" });
    await ask("POST", "/v1/leases/acquire", { names: ["x", "y"] });
    await ask("POST", "/v1/latches/l/count-down", { count: 1, keepMs: 3_600_000 });
    for (const path of ["locks", "locks/a", "history", "overview", "me", "keys", "audit"])
      await ask("GET", `/v1/${path}`);
    const headers = { authorization: `Bearer ${token}`, "last-event-id": "0-1" };
    const events = await app.request("/v1/events", { headers });
    if (!events.ok) statuses.push(`events: ${events.status}`);
    await events.body?.cancel();
    const client = createClient({
      url: "http://service",
      token,
      fetch: async (input, init) => {
        const answer = await app.request(input as string, init);
        // 409 means that a lock is held, which is a valid response.
        if (!answer.ok && answer.status !== 409) statuses.push(`${init?.method} ${input}: ${answer.status}`);
        return answer;
      },
    });
    const over = { commands: cronCommands(client), locks: client };
    const run = { job: "nightly", occurrence: "2026-11-21T02:00:00.000Z", lockAtLeastForMs: 1000 };
    for (let times = 0; times < 2; times++) await createCronOver(over).run(run, () => 1);
    await createOnceOver(over)("payment", () => 1);
    for (const path of ["jobs", "jobs/nightly"]) await ask("GET", `/v1/${path}`);
    await ask("GET", "/metrics");
    await ask("GET", "/healthz");
  }
  token = OPERATOR_KEY;
  await ask("DELETE", `/v1/keys/${made.id}`);
  return [...statuses, ...troubles];
}

test("the service works with only the documented ACL permissions and uses each service-specific command", async () => {
  await restrict(...documented);
  expect(await everything()).toEqual([]);
  const stats = String(await gateway.command("INFO", "commandstats"));
  const unused = documented.filter(
    (rule) => rule.startsWith("+") && !tested.includes(rule) && !stats.includes(`cmdstat_${rule.slice(1)}:`),
  );
  expect(unused).toEqual([]);
  for (const rule of tested.filter((other) => other.startsWith("+"))) expect(documented).toContain(rule);
});
