import { generateKeyPair, SignJWT } from "jose";
import { afterEach, describe, expect, test, vi } from "vitest";
import { createClient } from "../../packages/sdk/client/index.ts";
import { checkAlerts } from "../../packages/service/server/alerts/run-checks.ts";
import { lockService } from "../../packages/service/server/app/lock-service.ts";
import type { ServiceEvent } from "../../packages/service/server/options/service-events.ts";
import {
  createTestLockApp,
  recordingClient,
  testService,
} from "../../packages/service/server/test-service.ts";

// What the service reports when its own requests fail.

const HOST = "peer.example.workers.dev";
const PATH = "hunter2";
const PEER = `https://${HOST}/${PATH}`;
const service = testService();
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Handles requests to the peer without the network. Requests to the test's database are sent as usual. */
function mockPeer(respond: () => Promise<Response>): void {
  const platform = globalThis.fetch;
  vi.stubGlobal("fetch", (...[url, init]: Parameters<typeof fetch>) =>
    String(url).includes(HOST) ? respond() : platform(url, init),
  );
}

const endless = () =>
  new ReadableStream({ start: (body) => body.enqueue(new TextEncoder().encode("error code: 1101")) });

describe.each([
  {
    failure: "error 1042",
    respond: async () => new Response(`error code: 1042\n${PEER}`, { status: 404 }),
    expected: /Cloudflare error 1042.*global_fetch_strictly_public/,
    shown: /Cloudflare error 1042.*global_fetch_strictly_public/,
  },
  {
    failure: "a network error",
    respond: () => Promise.reject(new TypeError(`request to ${PEER} (${PATH}) failed: certificate expired`)),
    expected: /certificate expired/,
    shown: /: the connection failed\.$/,
  },
])("an outbound request that fails with $failure", ({ respond, expected, shown }) => {
  test("returns 503 with the cause but not the URL for a JWKS fetch, including during the refetch cooldown", async () => {
    mockPeer(respond);
    const issuer = { issuer: "login", audience: "locks", algorithms: ["ES256" as const], prefixes: [""] };
    const caller = recordingClient({ ...service.options(), jwt: [{ ...issuer, jwksUrl: PEER }] });
    const { privateKey } = await generateKeyPair("ES256");
    const token = await new SignJWT({ iss: "login" }).setProtectedHeader({ alg: "ES256" }).sign(privateKey);
    const { status, json } = await caller.call("GET", "/v1/me", { token });
    expect([status, json.detail]).toEqual([503, expect.stringMatching(shown)]);
    const fetch: typeof globalThis.fetch = async (url, init) => caller.app.request(String(url), init);
    const client = createClient({ url: "https://locks.example", token, fetch, retry: { retries: 0 } });
    await expect(client.inspect("invoice")).rejects.toThrow(shown);
    caller.expectNoLeaks(HOST, PATH, token);
  });

  test("reports the cause but not the URL for a webhook", async () => {
    const reason = await webhookTrouble(respond);
    expect(reason).toMatch(expected);
    expect(reason).not.toMatch(new RegExp(`${HOST}|${PATH}`));
  });

  test("returns 503 with the cause but not the URL or token for a database request", async () => {
    mockPeer(respond);
    const caller = recordingClient({
      ...service.options(),
      redis: { url: PEER, token: "the-databases-credential" },
    });
    const { status, json } = await caller.call("GET", "/v1/keys", {
      token: service.options().operatorKey ?? "",
    });
    expect([status, json.detail]).toEqual([503, expect.stringMatching(shown)]);
    caller.expectNoLeaks(HOST, PATH, "the-databases-credential");
  });
});

describe("a database TLS certificate issued for a different hostname", () => {
  const code = "ERR_TLS_CERT_ALTNAME_INVALID";
  const cause = Object.assign(new Error("Host: peer. is not cert's CN: prod-redis"), { code });
  const database = (path: string) => ({ url: `https://${path}.${HOST}`, token: "the-databases-credential" });

  test.each([
    ["/healthz", { redis: database("one") }],
    ["/v1/locks/a", { redis: database("one") }],
    ["/v1/keys", { redis: database("one") }],
    ["/v1/locks", { redis: database("one") }],
    ["/v1/locks/a", { nodes: ["one", "two", "three"].map(database) }],
  ])(
    "%s returns 503 with only the TLS error code, and the details are logged (%#)",
    async (path, databases) => {
      mockPeer(() => Promise.reject(new TypeError("fetch failed", { cause })));
      const reasons: unknown[] = [];
      const onEvent = (event: ServiceEvent) => void (event.type === "trouble" && reasons.push(event.reason));
      const options = { ...service.options(), ...databases, onEvent };
      const headers = { authorization: `Bearer ${options.operatorKey}` };
      const response = await lockService(options).request(path, { headers });
      const { detail } = (await response.json()) as { detail: string };
      expect(response.status).toBe(503);
      expect(detail).toMatch(new RegExp(`the connection failed \\(${code}\\)\\.$`));
      expect(detail).not.toMatch(/prod-redis|(not|n't) respond.*is not responding/);
      expect(reasons).toContainEqual(expect.stringContaining("prod-redis"));
    },
  );
});

test("the alert check finishes and reports the error if a webhook's error response never ends", async () => {
  expect(await webhookTrouble(async () => new Response(endless(), { status: 500 }))).toBe(
    "Webhook 1 returned HTTP 500: Cloudflare error 1101.",
  );
});

async function webhookTrouble(respond: () => Promise<Response>): Promise<string> {
  const reasons: unknown[] = [];
  const onEvent = (event: ServiceEvent) => void (event.type === "trouble" && reasons.push(event.reason));
  const { context, record } = createTestLockApp({ ...service.options(), onEvent });
  await record([{ type: "lost", name: "a", attempt: "a" }]);
  mockPeer(respond);
  await checkAlerts(
    context,
    { webhooks: [{ url: PEER, kind: "slack" }], dashboardUrl: "https://locks.example" },
    true,
  );
  return reasons.join("\n");
}
