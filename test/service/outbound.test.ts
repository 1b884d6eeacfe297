import { generateKeyPair, SignJWT } from "jose";
import { afterEach, describe, expect, test, vi } from "vitest";
import { createClient } from "../../packages/sdk/client/index.ts";
import { checkAll } from "../../packages/service/server/alerts/check.ts";
import type { ServiceEvent } from "../../packages/service/server/options/events.ts";
import { callerOf, lockApp, testService } from "../../packages/service/server/test-service.ts";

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
  },
  {
    failure: "a network error",
    respond: () => Promise.reject(new TypeError(`request to ${PEER} (${PATH}) failed: certificate expired`)),
    expected: /certificate expired/,
  },
])("$failure is explained without the URL", ({ respond, expected }) => {
  test("for a JWKS, also during the pause before the next fetch", async () => {
    mockPeer(respond);
    const issuer = { issuer: "login", audience: "locks", algorithms: ["ES256" as const], prefixes: [""] };
    const caller = callerOf({ ...service.options(), jwt: [{ ...issuer, jwksUrl: PEER }] });
    const { privateKey } = await generateKeyPair("ES256");
    const token = await new SignJWT({ iss: "login" }).setProtectedHeader({ alg: "ES256" }).sign(privateKey);
    const { status, json } = await caller.call("GET", "/v1/me", { token });
    expect([status, json.detail]).toEqual([503, expect.stringMatching(expected)]);
    const fetch: typeof globalThis.fetch = async (url, init) => caller.app.request(String(url), init);
    const client = createClient({ url: "https://locks.example", token, fetch, retry: { retries: 0 } });
    await expect(client.inspect("invoice")).rejects.toThrow(expected);
    caller.expectUntold(HOST, PATH, token);
  });

  test("for a webhook", async () => {
    const reason = await webhookTrouble(respond);
    expect(reason).toMatch(expected);
    expect(reason).not.toMatch(new RegExp(`${HOST}|${PATH}`));
  });

  test("for the database", async () => {
    mockPeer(respond);
    const caller = callerOf({
      ...service.options(),
      redis: { url: PEER, token: "the-databases-credential" },
    });
    const { status, json } = await caller.call("GET", "/v1/keys", {
      token: service.options().operatorKey ?? "",
    });
    expect([status, json.detail]).toEqual([503, expect.stringMatching(expected)]);
    caller.expectUntold(HOST, PATH, "the-databases-credential");
  });
});

test("an error page that never ends doesn't block alerts", async () => {
  expect(await webhookTrouble(async () => new Response(endless(), { status: 500 }))).toBe(
    "Webhook 1 answered HTTP 500: Cloudflare error 1101.",
  );
});

async function webhookTrouble(respond: () => Promise<Response>): Promise<string> {
  const reasons: unknown[] = [];
  const onEvent = (event: ServiceEvent) => void (event.type === "trouble" && reasons.push(event.reason));
  const { context, record } = lockApp({ ...service.options(), onEvent });
  await record([{ type: "lost", name: "a", attempt: "a" }]);
  mockPeer(respond);
  await checkAll(
    context,
    { webhooks: [{ url: PEER, kind: "slack" }], dashboardUrl: "https://locks.example" },
    true,
  );
  return reasons.join("\n");
}
