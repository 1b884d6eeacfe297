import { text } from "node:stream/consumers";
import { sign } from "hono/jwt";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { type Gateway, startGateway } from "../../../packages/dev/gateway/index.ts";
import { lockService, optionsFromVariables } from "../../../packages/service/server/index.ts";
import { WAIT_OPTIONS } from "../../../packages/service/server/test-service.ts";
import { clearBeforeRetry } from "../../support/flush-database-before-retry.ts";
import { serve } from "../../support/http-server.ts";
import { type RunningWorker, startWorker } from "../../support/start-built-worker.ts";

// Tests the service and its pages as a Worker: environment variables and runtime-specific behavior.

const KEY = "operator-key";
const SECRET = "a secret that is thirty-two bytes or longer";
const stack = new AsyncDisposableStack();
const webhook = Promise.withResolvers<string>();
let gateway: Gateway;
let basic: Record<string, string>;
let pair: CryptoKeyPair;
let worker: RunningWorker;
beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: "store-token" });
  stack.defer(() => gateway.close());
  basic = {
    UPSTASH_REDIS_REST_URL: gateway.url,
    UPSTASH_REDIS_REST_TOKEN: "store-token",
    HOLDFAST_API_KEY: KEY,
    HOLDFAST_LOGS: "off",
  };
  const algorithm = { name: "ECDSA", namedCurve: "P-256" };
  pair = await crypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const keys = JSON.stringify({ keys: [await crypto.subtle.exportKey("jwk", pair.publicKey)] });
  const outside = await serve(async (request, response) => {
    if (request.method === "POST") webhook.resolve(await text(request));
    response.setHeader("content-type", "application/json").end(keys);
  });
  stack.use(outside);
  const issuer = { audience: "locks", prefixes: ["user:{sub}:"] };
  const alerts = { webhooks: [{ kind: "slack", url: outside.url }], allowInside: true };
  worker = await startWorker({
    ...basic,
    HOLDFAST_JWT: JSON.stringify([
      { ...issuer, issuer: "https://login.example/", algorithms: ["HS256"] },
      { ...issuer, issuer: "https://keys.example/", algorithms: ["ES256"], jwksUrl: `${outside.url}/jwks` },
    ]),
    HOLDFAST_JWT_SECRET: `${SECRET}\n`,
    HOLDFAST_ALERTS: JSON.stringify({ ...alerts, dashboardUrl: "https://locks.example" }),
  });
  stack.defer(() => worker.stop());
});
afterAll(() => stack.disposeAsync());
clearBeforeRetry(() => gateway);

/** Sends a request to a service with these variables. */
async function ask(variables: object, path: string, body?: object, more: RequestInit = {}) {
  const service = lockService(() => optionsFromVariables({ ...basic, ...variables }));
  const answer = await service.request(path, {
    headers: { authorization: `Bearer ${KEY}`, "content-type": "application/json" },
    ...(body && { method: "POST", body: JSON.stringify(body) }),
    ...more,
  });
  return { status: answer.status, headers: answer.headers, json: await answer.json().catch(() => {}) };
}

test("a cron trigger makes the Worker check for alerts and send them", async () => {
  await ask({}, "/v1/locks/alerted/acquire", { waitMs: 0 });
  await ask({}, "/v1/locks/alerted", { reason: "stuck" }, { method: "DELETE" });
  await fetch(`${worker.url}/cdn-cgi/local/scheduled`);
  expect(await webhook.promise).toContain("alerted: operator force-released the lock");
});

test.each(["UPSTASH_REDIS_REST_URL", "UPSTASH_REDIS_REST_TOKEN", "HOLDFAST_API_KEY"])(
  "the service returns a 503 that names %s if that variable is missing or blank",
  async (variable) => {
    for (const value of [undefined, "", " \n", 7])
      for (const path of ["/healthz", "/v1/locks/a"])
        expect(await ask({ [variable]: value }, path)).toMatchObject({
          status: 503,
          json: { code: "misconfigured", detail: expect.stringContaining(variable) },
        });
  },
);

test.each([
  ["UPSTASH_REDIS_REST_URL", "not a url"],
  ["UPSTASH_REDIS_REST_URL", "redis://store.example"],
  ["UPSTASH_REDIS_REST_TOKEN", "two words"],
  ["UPSTASH_REDIS_REST_TOKEN", "not-the-token"],
  ["HOLDFAST_NAMESPACE", "no blanks here"],
  ["HOLDFAST_API_KEY", "no blanks here"],
  ["HOLDFAST_ALLOWED_ORIGINS", "*, https://a.example"],
  ["HOLDFAST_ALLOWED_ORIGINS", "https://a.example:*"],
  ["HOLDFAST_ALLOWED_ORIGINS", "https://a.example/"],
  ["HOLDFAST_HISTORY", "never"],
  ["HOLDFAST_HISTORY", '{"events":1}'],
  ["HOLDFAST_HISTORY", '{"days":7}'],
  ["HOLDFAST_ALERTS", "https://hooks.example.com/secret"],
  ["HOLDFAST_ALERTS", "null"],
  ["HOLDFAST_ALERTS", '{"webhooks":[]}'],
  ["HOLDFAST_NODES", "not-json"],
  ["HOLDFAST_NODES", '[{"url":"https://a","token":"a-token"}]'],
  ["HOLDFAST_QUORUM", '{"maxTtlMs":5000}'],
  ["HOLDFAST_ACKS", '{"replicas":0,"timeoutMs":50}'],
  ["HOLDFAST_LOGS", "json"],
  ["HOLDFAST_JWT", "[{"],
  ["HOLDFAST_JWT", "{}"],
  ["HOLDFAST_JWT", "[null]"],
  ["HOLDFAST_JWT", '[{"algorithms":["HS256"]}]'],
])("the service returns a 503 that names %s if it has the invalid value %j", async (variable, value) => {
  const { status, json } = await ask({ [variable]: value }, "/v1/locks/a");
  expect([status, json.code, json.detail]).toEqual([503, "misconfigured", expect.stringContaining(variable)]);
  expect(JSON.stringify(json)).not.toContain(value);
});

test("HOLDFAST_NAMESPACE isolates deployments, and whitespace around variable values is ignored", async () => {
  const other = {
    HOLDFAST_NAMESPACE: "other",
    HOLDFAST_ALLOWED_ORIGINS: "https://app.example, https://admin.example:8443\n",
    UPSTASH_REDIS_REST_URL: ` ${basic.UPSTASH_REDIS_REST_URL}\n`,
  };
  const origin = "https://admin.example:8443";
  const { headers } = await ask(other, "/healthz", undefined, { headers: { origin } });
  expect(headers.get("access-control-allow-origin")).toBe(origin);
  const acquire = async (variables: object) =>
    (await ask(variables, "/v1/locks/apart/acquire", { waitMs: 0 })).status;
  expect([await acquire({}), await acquire(other), await acquire(other)]).toEqual([200, 200, 409]);
});

test("the service logs one JSON line per request unless HOLDFAST_LOGS is off", async () => {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  await ask({}, "/v1/locks/logged");
  expect(log).not.toHaveBeenCalled();
  await ask({ HOLDFAST_LOGS: undefined }, "/v1/locks/logged");
  expect(log.mock.calls.map(([line]) => JSON.parse(line))).toMatchObject([
    { type: "request", route: "/v1/locks/{name}", status: 200, name: "logged", principal: "operator" },
  ]);
  log.mockRestore();
});

test("HOLDFAST_HISTORY turns lock history off or limits how much is kept", async () => {
  const kept = async (variables: object) => {
    await ask(variables, "/v1/locks/kept/acquire", { waitMs: 0, ttlMs: 10 });
    return (await ask({}, "/v1/history?name=kept")).json.events;
  };
  expect(await kept({ HOLDFAST_HISTORY: "off" })).toEqual([]);
  await vi.waitFor(async () => expect(await kept({})).toMatchObject([{ type: "acquired" }]), WAIT_OPTIONS);
  const few = { HOLDFAST_HISTORY: '{ "events": 100, "keepMs": 600000 }' };
  expect((await ask(few, "/v1/overview?minutes=11")).json.complete).toBe(false);
});

test("P4 a client disconnect cancels a waiting acquire, even if the request body had no Content-Length", async () => {
  await ask({}, "/v1/locks/left/acquire", { waitMs: 0 });
  const waiting = (many: number) =>
    vi.waitFor(async () => expect((await ask({}, "/v1/locks/left")).json.waiting).toBe(many), 5000);
  for (const body of ['{"waitMs":20000}', new Blob(['{"waitMs":20000}']).stream()]) {
    const client = new AbortController();
    const more = { method: "POST", body, signal: client.signal, duplex: "half" } as RequestInit;
    const answer = ask({}, "/v1/locks/left/acquire", undefined, more);
    await waiting(1);
    client.abort();
    expect((await answer).status).toBe(499);
    await waiting(0);
  }
});

const acquire = (body: BodyInit) =>
  fetch(`${worker.url}/v1/locks/${crypto.randomUUID()}/acquire`, {
    method: "POST",
    headers: { authorization: `Bearer ${KEY}`, "content-type": "application/json" },
    body,
    duplex: "half",
  } as RequestInit);

test("the Worker returns 400 malformed-json if the body isn't valid UTF-8 JSON", async () => {
  for (const body of ["{", " ", "\u0000", new Uint8Array([0x7b, 0x22, 0xff, 0x22, 0x3a, 0x31, 0x7d])]) {
    const answer = await acquire(body);
    expect([answer.status, await answer.json()]).toMatchObject([400, { code: "malformed-json" }]);
  }
});

test("the Worker accepts a 16 KiB body and returns 413 for one byte more, with or without Content-Length", async () => {
  const sized = (length: number) => `{"waitMs":0${" ".repeat(length - 12)}}`;
  for (const wrap of [(body: string) => body, (body: string) => new Blob([body]).stream()]) {
    expect((await acquire(wrap(sized(16_384)))).status).toBe(200);
    expect((await acquire(wrap(sized(16_385)))).status).toBe(413);
  }
});

test("the Worker verifies JWTs with a shared secret or fetched public keys in concurrent requests", async () => {
  const claims = { aud: "locks", sub: "ann", scope: "locks:read", exp: Math.floor(Date.now() / 1000) + 60 };
  const tokens = [
    await sign({ ...claims, iss: "https://login.example/" }, SECRET, "HS256"),
    await sign({ ...claims, iss: "https://keys.example/" }, pair.privateKey, "ES256"),
  ];
  const answers = [...tokens, ...tokens].map(async (token) => {
    const headers = { authorization: `Bearer ${token}` };
    return (await fetch(`${worker.url}/v1/me`, { headers })).json();
  });
  const users = ["login.example|ann", "keys.example|ann"].map((id) => ({ id, prefixes: ["user:ann:"] }));
  expect(await Promise.all(answers)).toMatchObject([...users, ...users]);
});

test.each([
  ["/", "Holdfast"],
  ["/docs", "Holdfast API"],
])("the page at %s is served without an API key and with security headers", async (path, title) => {
  const answer = await fetch(worker.url + path);
  expect(answer.status).toBe(200);
  expect(Object.fromEntries(answer.headers)).toMatchObject({
    "content-type": "text/html; charset=utf-8",
    "cache-control": "no-store",
    "x-content-type-options": "nosniff",
    "referrer-policy": "no-referrer",
  });
  const policy = answer.headers.get("content-security-policy")?.split("; ");
  expect(policy).toEqual(
    expect.arrayContaining([
      ...["default-src 'none'", "script-src 'self'", "style-src 'self'", "connect-src 'self'"],
      ...["frame-ancestors 'none'", "base-uri 'none'", "form-action 'none'"],
    ]),
  );
  expect(policy?.join()).not.toContain("unsafe");
  expect(await answer.text()).toContain(`<title>${title}</title>`);
});

test("the Worker serves the dashboard's script with immutable caching and returns 404 for other file paths", async () => {
  const page = await (await fetch(worker.url)).text();
  const script = await fetch(worker.url + /src="\.(\/assets\/dashboard-[\w-]+\.js)"/.exec(page)?.[1]);
  expect(script.status).toBe(200);
  expect(Object.fromEntries(script.headers)).toMatchObject({
    "content-type": "text/javascript; charset=utf-8",
    "cache-control": "public, max-age=31536000, immutable",
    "x-content-type-options": "nosniff",
  });
  await script.body?.cancel();
  for (const path of ["/index.html", "/docs/", "/assets/none.js", "/assets/..%2Findex.html", "/assets/"]) {
    const answer = await fetch(worker.url + path);
    expect([answer.status, await answer.json()]).toMatchObject([404, { code: "not-found" }]);
  }
});
