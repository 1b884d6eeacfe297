import { once } from "node:events";
import { exportJWK, generateKeyPair, SignJWT } from "jose";
import { afterEach, expect, test, vi } from "vitest";
import { restDatabase } from "../../packages/cli/doctor/database-client.ts";
import { serviceForceRelease } from "../../packages/cli/force-release.ts";
import { createServiceCaller } from "../../packages/cli/lock-service-api.ts";
import { systemClock } from "../../packages/sdk/core/clock.ts";
import { platformFetch } from "../../packages/sdk/core/store/http-request.ts";
import { checkAlerts } from "../../packages/service/server/alerts/run-checks.ts";
import { lockService } from "../../packages/service/server/app/lock-service.ts";
import {
  createTestLockApp,
  OPERATOR_KEY,
  send,
  testService,
} from "../../packages/service/server/test-service.ts";

// Each kind of request that the service or the CLI sends. `test/runtimes` silences real connections.

const service = testService();
const runtimeFetch = globalThis.fetch;
afterEach(() => {
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});

/** Returns the URL of a host that has stalled. It only answers a request that avoids the shared connections and can time out. */
async function stalledHost(respond: (path: string, init: RequestInit) => Response | Promise<Response>) {
  const origin = `https://${crypto.randomUUID()}.example`;
  vi.stubGlobal("fetch", async (url: string | URL, init: RequestInit = {}) => {
    if (!String(url).startsWith(origin)) return runtimeFetch(url, init);
    if (init.keepalive !== false || !init.signal) throw new TypeError("fetch failed");
    return respond(String(url).slice(origin.length), init);
  });
  const clock = vi.spyOn(systemClock, "now").mockReturnValueOnce(systemClock.now() - 1000);
  await expect(platformFetch(origin)).rejects.toThrow("fetch failed");
  clock.mockRestore();
  return origin;
}

const stalledDatabase = () => stalledHost((path, init) => runtimeFetch(service.gateway.url + path, init));

test("P15 the service looks up an API key on a new connection", async () => {
  const options = service.options();
  const body = { label: "app", scopes: ["locks:acquire"], prefixes: [""] };
  const { key } = (await send(lockService(options), "POST", "/v1/keys", { body })).json;
  const app = lockService({ ...options, redis: { url: await stalledDatabase(), token: "local-token" } });
  expect((await send(app, "GET", "/v1/me", { token: key })).status).toBe(200);
});

/** Returns the issuer's public keys, and a function that calls a service with its token and returns the status. */
async function createIssuer() {
  const { publicKey, privateKey } = await generateKeyPair("ES256");
  const issuer = { issuer: "login", audience: "locks", algorithms: ["ES256" as const], prefixes: [""] };
  const token = await new SignJWT({ iss: "login", aud: "locks", sub: "ann", scope: "locks:read" })
    .setProtectedHeader({ alg: "ES256" })
    .setExpirationTime("5m")
    .sign(privateKey);
  return {
    jwks: { keys: [await exportJWK(publicKey)] },
    callerFor(jwksUrl: string) {
      const app = lockService({ ...service.options(), jwt: [{ ...issuer, jwksUrl }] });
      return async () => (await send(app, "GET", "/v1/me", { token })).status;
    },
  };
}

test("P15 the service fetches an issuer's keys on a new connection", async () => {
  const { jwks, callerFor } = await createIssuer();
  expect(await callerFor(await stalledHost(() => Response.json(jwks)))()).toBe(200);
});

test.each([
  { timeoutCount: 1, status: 200 },
  { timeoutCount: 2, status: 503 },
])("after $timeoutCount requests for an issuer's keys time out, the next call gets $status", async (row) => {
  const { jwks, callerFor } = await createIssuer();
  let requestCount = 0;
  const call = callerFor(
    await stalledHost(async (_, { signal }) => {
      if (++requestCount > row.timeoutCount) return Response.json(jwks);
      await once(signal as AbortSignal, "abort");
      throw signal?.reason;
    }),
  );
  for (let i = 0; i < row.timeoutCount; i++) expect(await call()).toBe(503);
  expect([await call(), requestCount]).toEqual([row.status, 2]);
});

test("the service posts an alert on a new connection", async () => {
  const { context, record } = createTestLockApp(service.options());
  await record([{ type: "lost", name: "a", attempt: "a" }]);
  const receive = vi.fn(() => new Response());
  const webhooks = [{ url: await stalledHost(receive), kind: "slack" as const }];
  await checkAlerts(context, { webhooks, dashboardUrl: "https://locks.example" }, true);
  expect(receive).toHaveBeenCalledOnce();
});

test("holdfast break uses a new connection", async () => {
  const { app, acquire } = createTestLockApp(service.options());
  await acquire("a", {});
  const url = await stalledHost((path, init) => app.request(path, init));
  expect(await serviceForceRelease(url, OPERATOR_KEY)("a", "stuck", {})).toBe(true);
});

test("holdfast keys uses a new connection", async () => {
  const app = lockService(service.options());
  vi.stubEnv("HOLDFAST_API_KEY", OPERATOR_KEY);
  const url = await stalledHost((path, init) => app.request(path, init));
  expect(await createServiceCaller({ url })("GET", "v1/keys")).toMatchObject({ total: 0 });
});

test("holdfast doctor uses a new connection", async () => {
  expect(await restDatabase(await stalledDatabase(), "local-token").ask(["PING"])).toEqual({
    result: "PONG",
  });
});
