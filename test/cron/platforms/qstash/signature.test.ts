import { Receiver } from "@upstash/qstash";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type QStashOptions, withQStash } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { BODY, digestOf, KEYS, type MessageOptions, ROUTE_URL, signedRequest } from "./signed-request.ts";

const NOW_S = 1_800_000_000;
const CRON_SECRET = "0123456789abcdef";
const ENV = {
  ...KEYS,
  CRON_SECRET,
  QSTASH_REGION: "US_EAST_1",
  US_EAST_1_QSTASH_CURRENT_SIGNING_KEY: "sig_us_current",
  US_EAST_1_QSTASH_NEXT_SIGNING_KEY: "sig_us_next",
  OTHER_QSTASH_CURRENT_SIGNING_KEY: "sig_other",
  OTHER_QSTASH_NEXT_SIGNING_KEY: "sig_other",
};
const inRegion = (region: string) => ({ headers: { "upstash-region": region } });
const signedFor = (sub: string) => ({ claims: { sub } });

let logged: string[];
beforeEach(() => {
  logged = [];
  vi.useFakeTimers({ now: NOW_S * 1000, toFake: ["Date"] });
  vi.spyOn(console, "warn").mockImplementation((line) => void logged.push(line));
  for (const [name, value] of Object.entries(ENV)) vi.stubEnv(name, value);
});
afterEach(() => void vi.useRealTimers().unstubAllEnvs().restoreAllMocks());

async function isAccepted(request: Request, options: Partial<QStashOptions> = {}): Promise<boolean> {
  const handler = vi.fn();
  const { status } = await withQStash("report", handler, {
    store: memoryStore(),
    overlap: "queue",
    ...options,
  })(request);
  expect([status, handler.mock.calls.length]).toEqual(status === 200 ? [200, 1] : [401, 0]);
  return status === 200;
}

async function receiverAccepts(request: Request): Promise<boolean> {
  const { headers, url } = request;
  const signature = headers.get("upstash-signature") ?? "";
  const upstashRegion = headers.get("upstash-region") ?? "";
  const body = await request.clone().text();
  return new Receiver({ devMode: false })
    .verify({ signature, body, url, upstashRegion, clockTolerance: 5 })
    .catch(() => false);
}

it.each<[string, MessageOptions, boolean]>([
  ["the current key", {}, true],
  ["the next key", { key: KEYS.QSTASH_NEXT_SIGNING_KEY }, true],
  ["a region's current key", { key: "sig_us_current", ...inRegion("US-EAST-1") }, true],
  ["a region's next key", { key: "sig_us_next", ...inRegion("us-east-1") }, true],
  ["the default key in a region without keys", inRegion("EU-CENTRAL-1"), true],
  ["a message with an empty body", { body: "" }, true],
  ["a body hash without base64 padding", { claims: { body: digestOf(BODY).slice(0, -1) } }, true],
  ["a URL with a query string", { url: `${ROUTE_URL}?task=a%20b` }, true],
  ["a token that becomes valid in 4 seconds", { claims: { nbf: NOW_S + 4 } }, true],
  ["an unknown key", { key: "sig_other" }, false],
  ["another region's key", { key: "sig_us_current", ...inRegion("EU-CENTRAL-1") }, false],
  ["an invalid upstash-region header", { key: "sig_other", ...inRegion("other") }, false],
  ["a token signed for a different body", { claims: { body: digestOf("{}") } }, false],
  ["a token without a body hash", { claims: { body: undefined } }, false],
  ["a token signed for a different path", signedFor("https://app.example/api/other"), false],
  ["a token signed for a different query string", signedFor(`${ROUTE_URL}?task=b`), false],
  ["a subject that isn't a URL", signedFor("report"), false],
  ["a token without a subject", { claims: { sub: undefined } }, false],
  ["a token from a different issuer", { claims: { iss: "Other" } }, false],
  ["an expired token", { claims: { exp: NOW_S - 6 } }, false],
  ["a token that becomes valid in 6 seconds", { claims: { nbf: NOW_S + 6 } }, false],
  ["an empty signature", { headers: { "upstash-signature": "" } }, false],
  ["a malformed signature", { headers: { "upstash-signature": "a.b.c" } }, false],
])("withQStash and QStash's Receiver agree on whether to accept %s", async (_, options, expected) => {
  const request = await signedRequest("msg_1", options);
  expect([await receiverAccepts(request), await isAccepted(request)]).toEqual([expected, expected]);
});

it("withQStash rejects a token that is unsigned, has no expiry, or uses a different algorithm", async () => {
  const [, payload] = (await signedRequest("msg_1")).headers.get("upstash-signature")?.split(".") ?? [];
  const unsigned = `${Buffer.from('{"alg":"none"}').toString("base64url")}.${payload}.`;
  const flaws = [
    { headers: { "upstash-signature": unsigned } },
    { claims: { exp: undefined } },
    { alg: "HS512" },
  ];
  for (const flaw of flaws) expect(await isAccepted(await signedRequest("msg_1", flaw))).toBe(false);
});

it("withQStash ignores the signed URL's origin and query encoding unless the url option is set", async () => {
  const url = `${ROUTE_URL}?task=a%20b`;
  const proxied = (to: string) => signedRequest("msg_1", { url: to, ...signedFor(url) });
  expect(await isAccepted(await proxied("http://localhost:3000/api/report?task=a+b"))).toBe(true);
  expect(await isAccepted(await proxied("http://localhost:3000/rewritten"))).toBe(false);
  expect(await isAccepted(await proxied("http://localhost:3000/rewritten"), { url })).toBe(true);
  expect(await isAccepted(await signedRequest("msg_1"), { url: "https://other.example/api/report" })).toBe(
    false,
  );
});

it("withQStash accepts CRON_SECRET as a bearer token, and rejects all requests if no secret or key is set", async () => {
  const bearer = (token: string) =>
    new Request(ROUTE_URL, { headers: { authorization: `Bearer ${token}`, "holdfast-extra-run": "rerun" } });
  expect([await isAccepted(bearer(CRON_SECRET)), await isAccepted(bearer("wrong"))]).toEqual([true, false]);
  for (const name of Object.keys(ENV)) vi.stubEnv(name, "");
  for (const request of [bearer(""), bearer("undefined"), await signedRequest("msg_1")])
    expect(await isAccepted(request)).toBe(false);
  expect(logged.join()).toContain("QSTASH_CURRENT_SIGNING_KEY");
});

it.each<[MessageOptions, string]>([
  [{ key: "sig_other" }, "signing key"],
  [{ key: KEYS.QSTASH_NEXT_SIGNING_KEY, claims: { exp: NOW_S - 60 } }, "clock"],
  [signedFor(ROUTE_URL), "url option"],
  [signedFor("https://app.example/api/rewritten?token=private"), "rewrite"],
  [{ claims: { body: "" } }, "body"],
])("withQStash logs the reason, but no secrets, when it rejects a message with %j", async (flaw, reason) => {
  await isAccepted(await signedRequest("msg_1", { url: `${ROUTE_URL}?token=private`, ...flaw }));
  expect(logged.join()).toContain(reason);
  expect(logged.join()).not.toMatch(/sig_|private|eyJ/);
});

it.each([
  ["true", "", true],
  ["true", "sig_production", true],
  ["1", "", true],
  ["false", "", false],
  ["", "sig_production", false],
])(
  "withQStash rejects an unknown key and logs where to find the keys (QSTASH_DEV %j, configured key %j)",
  async (flag, key, isDev) => {
    vi.stubEnv("QSTASH_DEV", flag);
    for (const name of Object.keys(KEYS)) vi.stubEnv(name, key);
    expect(await isAccepted(await signedRequest("msg_1"))).toBe(false);
    expect(logged.join()).toContain(isDev ? "development server" : "Upstash console");
    expect(logged.join()).not.toContain("sig_");
  },
);

it("withQStash accepts the configured signing keys if QSTASH_DEV is true", async () => {
  vi.stubEnv("QSTASH_DEV", "true");
  expect(await isAccepted(await signedRequest("msg_1"))).toBe(true);
});

it.each(["STAGING_US_EAST_1", "US_EAST_1_OLD"])(
  "withQStash doesn't let the upstash-region header select the signing keys prefixed with %s",
  async (prefix) => {
    const isAcceptedFrom = async (region: string): Promise<boolean> => {
      const env = { [`${region}_QSTASH_CURRENT_SIGNING_KEY`]: "sig_other" };
      return isAccepted(await signedRequest("msg_1", { key: "sig_other", ...inRegion(region) }), { env });
    };
    expect([await isAcceptedFrom("US_EAST_1"), await isAcceptedFrom(prefix)]).toEqual([true, false]);
  },
);

it.each<[string, MessageOptions]>([
  ["a different body", { claims: { body: digestOf("{}") } }],
  ["a body that has been removed", { body: "", claims: { body: digestOf(BODY) } }],
  ["a longer URL", signedFor(`${ROUTE_URL}-preview`)],
  ["a shorter URL", signedFor(ROUTE_URL.slice(0, -1))],
  ["no URL", { claims: { sub: undefined } }],
])("withQStash rejects a token signed for %s if the url option is set", async (_, flaw) => {
  expect(await isAccepted(await signedRequest("msg_1"), { url: ROUTE_URL })).toBe(true);
  expect(await isAccepted(await signedRequest("msg_1", flaw), { url: ROUTE_URL })).toBe(false);
});

it("withQStash rejects the process's signing key and CRON_SECRET if the env option has others", async () => {
  const env = { QSTASH_CURRENT_SIGNING_KEY: "sig_other", CRON_SECRET: "another-secret" };
  const manualRun = new Request(ROUTE_URL, {
    headers: { authorization: `Bearer ${CRON_SECRET}`, "holdfast-extra-run": "rerun" },
  });
  for (const request of [await signedRequest("msg_1"), manualRun])
    expect([await isAccepted(request, { env }), await isAccepted(request)]).toEqual([false, true]);
});
