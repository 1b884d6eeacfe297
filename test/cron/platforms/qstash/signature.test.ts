import { Receiver } from "@upstash/qstash";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type QStashOptions, withQStash } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { BODY, digestOf, KEYS, type MessageOptions, message, ROUTE_URL } from "./message.ts";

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

async function isAccepted(request: Request, options: QStashOptions = {}): Promise<boolean> {
  const handler = vi.fn();
  const { status } = await withQStash("report", handler, { store: memoryStore(), ...options })(request);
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
  ["an empty body", { body: "" }, true],
  ["an unpadded digest", { claims: { body: digestOf(BODY).slice(0, -1) } }, true],
  ["a query", { url: `${ROUTE_URL}?task=a%20b` }, true],
  ["a clock that is 4 seconds ahead", { claims: { nbf: NOW_S + 4 } }, true],
  ["an unknown key", { key: "sig_other" }, false],
  ["another region's key", { key: "sig_us_current", ...inRegion("EU-CENTRAL-1") }, false],
  ["a header that names no region", { key: "sig_other", ...inRegion("other") }, false],
  ["another body", { claims: { body: digestOf("{}") } }, false],
  ["no digest", { claims: { body: undefined } }, false],
  ["another path", signedFor("https://app.example/api/other"), false],
  ["another query", signedFor(`${ROUTE_URL}?task=b`), false],
  ["a subject that isn't a URL", signedFor("report"), false],
  ["no subject", { claims: { sub: undefined } }, false],
  ["another issuer", { claims: { iss: "Other" } }, false],
  ["an expired token", { claims: { exp: NOW_S - 6 } }, false],
  ["a token from the future", { claims: { nbf: NOW_S + 6 } }, false],
  ["an empty signature", { headers: { "upstash-signature": "" } }, false],
  ["a malformed signature", { headers: { "upstash-signature": "a.b.c" } }, false],
])("agrees with QStash's Receiver about %s", async (_, options, expected) => {
  const request = await message("msg_1", options);
  expect([await receiverAccepts(request), await isAccepted(request)]).toEqual([expected, expected]);
});

it("rejects tokens that QStash never issues: unsigned, without an expiry, or with another algorithm", async () => {
  const [, payload] = (await message("msg_1")).headers.get("upstash-signature")?.split(".") ?? [];
  const unsigned = `${Buffer.from('{"alg":"none"}').toString("base64url")}.${payload}.`;
  const flaws = [
    { headers: { "upstash-signature": unsigned } },
    { claims: { exp: undefined } },
    { alg: "HS512" },
  ];
  for (const flaw of flaws) expect(await isAccepted(await message("msg_1", flaw))).toBe(false);
});

it("ignores the origin and the query's encoding, unless url is set", async () => {
  const url = `${ROUTE_URL}?task=a%20b`;
  const proxied = (to: string) => message("msg_1", { url: to, ...signedFor(url) });
  expect(await isAccepted(await proxied("http://localhost:3000/api/report?task=a+b"))).toBe(true);
  expect(await isAccepted(await proxied("http://localhost:3000/rewritten"))).toBe(false);
  expect(await isAccepted(await proxied("http://localhost:3000/rewritten"), { url })).toBe(true);
  expect(await isAccepted(await message("msg_1"), { url: "https://other.example/api/report" })).toBe(false);
});

it("accepts CRON_SECRET as a bearer token, and nothing if no secret or key is set", async () => {
  const bearer = (token: string) => new Request(ROUTE_URL, { headers: { authorization: `Bearer ${token}` } });
  expect([await isAccepted(bearer(CRON_SECRET)), await isAccepted(bearer("wrong"))]).toEqual([true, false]);
  for (const name of Object.keys(ENV)) vi.stubEnv(name, "");
  for (const request of [bearer(""), bearer("undefined"), await message("msg_1")])
    expect(await isAccepted(request)).toBe(false);
  expect(logged.join()).toContain("QSTASH_CURRENT_SIGNING_KEY");
});

it.each<[MessageOptions, string]>([
  [{ key: "sig_other" }, "signing key"],
  [{ key: KEYS.QSTASH_NEXT_SIGNING_KEY, claims: { exp: NOW_S - 60 } }, "clock"],
  [signedFor(ROUTE_URL), "url option"],
  [signedFor("https://app.example/api/rewritten?token=private"), "rewrite"],
  [{ claims: { body: "" } }, "body"],
])("logs why it rejects %j, without secrets", async (flaw, reason) => {
  await isAccepted(await message("msg_1", { url: `${ROUTE_URL}?token=private`, ...flaw }));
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
  "rejects an unknown key and says where to find the keys if QSTASH_DEV is %j and the key is %j",
  async (flag, key, isDev) => {
    vi.stubEnv("QSTASH_DEV", flag);
    for (const name of Object.keys(KEYS)) vi.stubEnv(name, key);
    expect(await isAccepted(await message("msg_1"))).toBe(false);
    expect(logged.join()).toContain(isDev ? "development server" : "Upstash console");
    expect(logged.join()).not.toContain("sig_");
  },
);

it("accepts the configured keys if QSTASH_DEV is true", async () => {
  vi.stubEnv("QSTASH_DEV", "true");
  expect(await isAccepted(await message("msg_1"))).toBe(true);
});
