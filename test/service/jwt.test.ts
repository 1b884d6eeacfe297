import { exportJWK, generateKeyPair, type JWK, type JWTPayload, SignJWT } from "jose";
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import type { JwtIssuer } from "../../packages/service/server/options/jwt-issuers.ts";
import {
  expectProblem,
  INVALID_TOKEN_CHALLENGE,
  type RecordingClient,
  recordingClient,
  type TestRequest,
  testService,
} from "../../packages/service/server/test-service.ts";
import { type RunningServer, serve } from "../support/http-server.ts";

const SECRET = "a secret that is thirty-two bytes or longer";
const ISSUER = "https://login.example/";
const AUDIENCE = "holdfast";
const now = () => Math.floor(Date.now() / 1000);
const CLAIMS: JWTPayload = {
  iss: ISSUER,
  aud: AUDIENCE,
  sub: "ann",
  scope: "openid locks:acquire locks:read",
};

const INVALID_CLAIMS: [string, JWTPayload][] = [
  ["that has expired", { exp: now() - 6 }],
  ["without an expiry", { exp: undefined as unknown as number }],
  ["that isn't valid yet", { nbf: now() + 3600 }],
  ["for another audience", { aud: "another" }],
  ["without an audience", { aud: undefined as unknown as string }],
  ["from another issuer", { iss: "https://evil.example/" }],
  ["without an issuer", { iss: undefined as unknown as string }],
  ["without a subject", { sub: undefined as unknown as string }],
  ["with a string as its expiry", { exp: "2100-01-01" as unknown as number }],
];

/** A server with an issuer's current public keys. */
const keyServer = { url: "", keys: [] as JWK[], status: 200, requests: 0 };

const service = testService();
let serving: RunningServer;
beforeAll(async () => {
  serving = await serve((_, response) => {
    keyServer.requests++;
    response.writeHead(keyServer.status, { "content-type": "application/json" });
    response.end(JSON.stringify({ keys: keyServer.keys }));
  });
  keyServer.url = `${serving.url}/keys`;
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  Object.assign(keyServer, { keys: [], status: 200, requests: 0 });
});
afterAll(() => serving.stop());

const callerWith = (...jwt: Partial<JwtIssuer>[]): RecordingClient =>
  recordingClient({
    ...service.options(),
    jwt: jwt.map(
      (more) =>
        ({ issuer: ISSUER, audience: AUDIENCE, algorithms: ["HS256"], prefixes: [""], ...more }) as JwtIssuer,
    ),
  });
const shared = { secret: SECRET } satisfies Partial<JwtIssuer>;

const signed = (
  claims: JWTPayload = {},
  { key = new TextEncoder().encode(SECRET), ...header }: SignOptions = {},
) =>
  new SignJWT({ ...CLAIMS, exp: now() + 60, ...claims })
    .setProtectedHeader({ alg: "HS256", ...header })
    .sign(key);
interface SignOptions {
  readonly key?: Parameters<SignJWT["sign"]>[0];
  readonly [header: string]: unknown;
}

async function pair(alg: "ES256" | "RS256", kid: string) {
  const { privateKey, publicKey } = await generateKeyPair(alg, { extractable: true });
  return { privateKey, jwk: { ...(await exportJWK(publicKey)), kid, use: "sig", alg } };
}

const me = (caller: RecordingClient, token: string, more: TestRequest = {}) =>
  caller.call("GET", "/v1/me", { ...more, token });

describe("JWTs signed with a shared secret", () => {
  test("a valid token identifies the user, and its prefixes and maxTtlMs are enforced", async () => {
    const caller = callerWith({ ...shared, maxTtlMs: 5000, prefixes: ["user:{sub}:", "all:"] });
    const token = await signed();
    expect((await me(caller, token)).json).toEqual({
      id: "login.example|ann",
      via: "jwt",
      scopes: ["locks:acquire", "locks:read"],
      prefixes: ["user:ann:", "all:"],
      maxTtlMs: 5000,
      version: expect.any(String),
    });
    const acquire = (name: string, more = {}) =>
      caller.call("POST", `/v1/locks/${name}/acquire`, {
        token,
        body: { waitMs: 0, ttlMs: 5000, ...more },
      });
    expect((await acquire("user:ann:1")).status).toBe(200);
    expectProblem(await acquire("user:anna:1"), 403, "forbidden");
    expectProblem(await acquire("user:ann:2", { ttlMs: 5001 }), 422, "invalid-argument");
    // A lock delay blocks the lock like a lease does, so it counts toward the limit.
    expectProblem(await acquire("user:ann:2", { lockDelayMs: 5001 }), 422, "invalid-argument");
    const all = { names: ["user:ann:3"], waitMs: 0, ttlMs: 5000, lockDelayMs: 5001 };
    expectProblem(
      await caller.call("POST", "/v1/leases/acquire", { token, body: all }),
      422,
      "invalid-argument",
    );
    caller.expectNoLeaks(token, token.slice(token.lastIndexOf(".")), SECRET);
  });

  test("the sub claim is escaped in prefixes so that it can't match another user's prefix", async () => {
    const caller = callerWith({ ...shared, prefixes: ["user:{sub}:"] });
    const prefixesOf = async (sub: string) => (await me(caller, await signed({ sub }))).json.prefixes;
    expect(await prefixesOf("ann:bob")).toEqual(["user:ann%3Abob:"]);
    expect(await prefixesOf("{sub}$&")).toEqual(["user:%7Bsub%7D%24%26:"]);
    expect(await prefixesOf("..")).toEqual(["user:..:"]);
    for (const sub of ["", "\u20ac".repeat(200), "a\nb", "\ud800", "x".repeat(256), 7 as unknown as string])
      expect([401, 403]).toContain((await me(caller, await signed({ sub }))).status);
  });

  test("a token needs a valid holdfast_prefixes claim if the issuer has no prefixes configured", async () => {
    const caller = callerWith({ secret: SECRET, prefixes: undefined as unknown as string[] });
    expectProblem(await me(caller, await signed()), 403, "forbidden");
    for (const holdfast_prefixes of [[], "web:", [7], Array(21).fill("a")])
      expectProblem(await me(caller, await signed({ holdfast_prefixes })), 403, "forbidden");
    const answer = await me(caller, await signed({ holdfast_prefixes: ["web:"] }));
    expect(answer.json.prefixes).toEqual(["web:"]);
  });

  test.each<[string, string[], string[] | undefined]>([
    ["can narrow the issuer's prefixes", ["user:ann:drafts:"], ["user:ann:drafts:"]],
    ["can't widen the issuer's prefixes", [""], ["user:ann:", "all:"]],
    ["is stripped of prefixes that the issuer doesn't allow", ["user:bob:", "all:1"], ["all:1"]],
    ["causes a 403 if the issuer allows none of its prefixes", ["user:bob:", "other"], undefined],
  ])("the holdfast_prefixes claim %s", async (_, holdfast_prefixes, prefixes) => {
    const caller = callerWith({ ...shared, prefixes: ["user:{sub}:", "all:"] });
    const answer = await me(caller, await signed({ holdfast_prefixes }));
    if (prefixes === undefined) expectProblem(answer, 403, "forbidden");
    else expect(answer.json.prefixes).toEqual(prefixes);
  });

  test("a token gets only the scopes that its issuer is allowed to grant", async () => {
    const everything = ["locks:acquire", "locks:read", "locks:admin", "locks:everything"];
    const usual = callerWith(shared);
    expect((await me(usual, await signed({ scopes: everything }))).json.scopes).toEqual(
      everything.slice(0, 2),
    );
    const trusted = callerWith({ ...shared, scopes: ["locks:admin"] });
    expect((await me(trusted, await signed({ scopes: everything }))).json.scopes).toEqual(["locks:admin"]);
    for (const scope of ["openid", "", "locks:acquirelocks:read", "LOCKS:READ"])
      expectProblem(await me(usual, await signed({ scope })), 403, "forbidden");
  });

  test.each(INVALID_CLAIMS)("a token %s is rejected with 401", async (_, claims) => {
    const caller = callerWith(shared);
    const token = await signed(claims);
    const answer = await me(caller, token);
    expectProblem(answer, 401, "unauthorized", INVALID_TOKEN_CHALLENGE);
    caller.expectNoLeaks(token);
  });

  test("an expired token is rejected even if it was accepted before", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    const caller = callerWith({ ...shared, clockToleranceS: 0 });
    const token = await signed({ exp: now() + 1 });
    expect((await me(caller, token)).status).toBe(200);
    vi.setSystemTime(Date.now() + 1001);
    expectProblem(await me(caller, token), 401, "unauthorized", INVALID_TOKEN_CHALLENGE);
  });

  test("a token is accepted up to 5 seconds before its nbf claim", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    const caller = callerWith(shared);
    expect((await me(caller, await signed({ nbf: now() + 5 }))).status).toBe(200);
    expectProblem(await me(caller, await signed({ nbf: now() + 6 })), 401, "unauthorized");
  });

  test.each<[string, unknown, unknown[]]>([
    ["sub", "x".repeat(255), ["x".repeat(256), "", "a\nb", "\ud800", 7, {}]],
    ["scope", "locks:read", [undefined, null, 7]],
    ["holdfast_prefixes", Array(20).fill("a"), [Array(21).fill("a"), [], null, "", "a", ["a", []]]],
    ["holdfast_names", Array(100).fill("a"), [Array(101).fill("a"), null, "", ["a", ""]]],
  ])(
    "a malformed %s claim gets 403, even if the issuer allows every name",
    async (claim, valid, malformed) => {
      const caller = callerWith(shared);
      expect((await me(caller, await signed({ [claim]: valid }))).status).toBe(200);
      for (const value of malformed)
        expectProblem(await me(caller, await signed({ [claim]: value })), 403, "forbidden");
    },
  );

  test("a token with both name claims gets only what the issuer allows its user", async () => {
    const caller = callerWith({ ...shared, prefixes: ["{sub}:{sub}:"] });
    const claimed = ["ann:ann:1", "bob:bob:1", "x:ann:ann:"];
    const token = await signed({
      holdfast_names: [...claimed, "ann:"],
      holdfast_prefixes: [...claimed, ":"],
    });
    expect((await me(caller, token)).json).toMatchObject({ names: ["ann:ann:1"], prefixes: ["ann:ann:1"] });
  });

  test("an API key expires with the token that created it, and a token that expires sooner can revoke it", async () => {
    const caller = callerWith({ ...shared, scopes: ["locks:admin"] });
    const [scope, exp] = ["locks:admin" as const, now() + 600];
    const { id, expiresAt } = await caller.newKey({ scopes: [scope] }, await signed({ scope, exp }));
    expect(expiresAt).toBe(exp * 1000);
    const revoke = async (claims: JWTPayload): Promise<number> =>
      (await caller.call("DELETE", `/v1/keys/${id}`, { token: await signed({ scope, ...claims }) })).status;
    expect([await revoke({ holdfast_prefixes: ["web:"] }), await revoke({})]).toEqual([404, 204]);
  });

  test("a tampered token is rejected with 401", async () => {
    const caller = callerWith(shared);
    const [header, , signature] = (await signed()).split(".");
    const admin = Buffer.from(JSON.stringify({ ...CLAIMS, exp: now() + 60, sub: "root" })).toString(
      "base64url",
    );
    for (const token of [
      `${header}.${admin}.${signature}`,
      `${header}.${admin}.AAAA`,
      `${header}.${admin}`,
      "a.b.c",
      `${header}.e30.${signature}`,
      `${header}.%00.${signature}`,
    ])
      expectProblem(await me(caller, token), 401, "unauthorized", INVALID_TOKEN_CHALLENGE);
  });
});

describe("JWT tenants", () => {
  test("a token can't select another of its issuer's tenants with the holdfast-tenant header", async () => {
    const caller = callerWith({ ...shared, tenantClaim: "org", tenants: ["acme", "other"] });
    const headers = { "holdfast-tenant": "other" };
    expect((await me(caller, await signed({ org: "other" }), { headers })).status).toBe(200);
    expectProblem(await me(caller, await signed({ org: "acme" }), { headers }), 403, "forbidden");
  });

  test("the issuer's rate limit applies to each user in each tenant, across all of the user's tokens", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    const rateLimit = { requests: 1, windowMs: 600_000 };
    const caller = callerWith({ ...shared, rateLimit, tenantClaim: "org", tenants: ["acme", "other"] });
    // A more generous limit in the same tenant must not carry over.
    await me(caller, (await caller.newKey({ tenant: "acme", rateLimit: { ...rateLimit, requests: 9 } })).key);
    const statuses: number[] = [];
    for (const claims of [{}, { exp: now() + 90 }, { sub: "bob" }, { org: "other" }])
      statuses.push((await me(caller, await signed({ org: "acme", ...claims }))).status);
    expect(statuses).toEqual([200, 429, 200, 200]);
  });

  test("the tenant claim must be in the issuer's tenants list, and is ignored if the issuer has a fixed tenant", async () => {
    const caller = callerWith({ ...shared, tenantClaim: "org", tenants: ["acme", "other"] });
    expect((await me(caller, await signed({ org: "acme" }))).json.tenant).toBe("acme");
    for (const org of ["evil", undefined, ["acme"], { toString: "acme" }])
      expectProblem(await me(caller, await signed({ org })), 403, "forbidden");
    const fixed = callerWith({ ...shared, tenant: "acme" });
    expect((await me(fixed, await signed({ org: "other" }))).json.tenant).toBe("acme");
  });

  test("user IDs include the issuer, and one issuer's secret doesn't verify another issuer's tokens", async () => {
    const other = "https://other.example/";
    const OTHER_SECRET = `another ${SECRET}`;
    const caller = callerWith(
      { ...shared, tenant: "acme" },
      { issuer: other, secret: OTHER_SECRET, tenant: "other" },
    );
    const key = new TextEncoder().encode(OTHER_SECRET);
    expect((await me(caller, await signed({ iss: other }, { key }))).json.id).toBe("other.example|ann");
    expectProblem(await me(caller, await signed({}, { key })), 401, "unauthorized");
    expectProblem(await me(caller, await signed({ iss: other })), 401, "unauthorized");
  });
});

describe("JWTs verified with public keys", () => {
  test("the issuer's keys are cached, and refetched for an unknown kid at most every 30 seconds", async () => {
    const caller = callerWith({ algorithms: ["ES256", "RS256"], jwksUrl: keyServer.url });
    const first = await pair("ES256", "first");
    const second = await pair("RS256", "second");
    keyServer.keys = [first.jwk];
    const withFirst = () => signed({}, { alg: "ES256", kid: "first", key: first.privateKey });
    const withSecond = () => signed({}, { alg: "RS256", kid: "second", key: second.privateKey });

    for (let i = 0; i < 3; i++) expect((await me(caller, await withFirst())).status).toBe(200);
    expect(keyServer.requests).toBe(1);

    // Rotate the keys. Unknown key IDs don't trigger another fetch within 30 seconds, because anyone can invent one.
    keyServer.keys = [second.jwk];
    for (let i = 0; i < 3; i++) expectProblem(await me(caller, await withSecond()), 401, "unauthorized");
    expect(keyServer.requests).toBe(1);
    vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 31_000 });
    expect((await me(caller, await withSecond())).status).toBe(200);
    expect(keyServer.requests).toBe(2);
    expectProblem(await me(caller, await withFirst()), 401, "unauthorized", INVALID_TOKEN_CHALLENGE);
  });

  test("the service returns 503 if it can't fetch the keys, and waits 5 seconds before fetching again", async () => {
    const caller = callerWith({ algorithms: ["ES256"], jwksUrl: keyServer.url });
    const { privateKey, jwk } = await pair("ES256", "a");
    const token = await signed({ exp: now() + 600 }, { alg: "ES256", kid: "a", key: privateKey });
    keyServer.status = 500;
    for (let i = 0; i < 3; i++) {
      const answer = await me(caller, token);
      expectProblem(answer, 503, "unavailable");
      expect(answer.headers.get("retry-after")).toBe("5");
    }
    expect(keyServer.requests).toBe(1);
    Object.assign(keyServer, { status: 200, keys: [jwk] });
    vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 5001 });
    expect((await me(caller, token)).status).toBe(200);
    // If the issuer fails, tokens with cached keys still work. An unknown key id does not change that.
    keyServer.status = 500;
    vi.setSystemTime(Date.now() + 40_000);
    const unknown = await signed({ exp: now() + 600 }, { alg: "ES256", kid: "b", key: privateKey });
    expectProblem(await me(caller, unknown), 503, "unavailable");
    expect((await me(caller, token)).status).toBe(200);
  });

  test("a token is rejected if it uses an algorithm that isn't allowed or supplies its own key", async () => {
    const { privateKey, jwk } = await pair("RS256", "k");
    const own = await pair("RS256", "own");
    const publicText = JSON.stringify(jwk);
    const elliptic = await pair("ES256", "e");
    // The issuer also owns the second key but uses it for another purpose.
    keyServer.keys = [jwk, elliptic.jwk];
    const caller = callerWith({ algorithms: ["RS256"], jwksUrl: keyServer.url });
    const accepted = await signed({}, { alg: "RS256", kid: "k", key: privateKey });
    expect((await me(caller, accepted)).status).toBe(200);

    const hmac = (text: string) => new TextEncoder().encode(text);
    const forged = [
      // The public key as a shared secret, in the forms that vulnerable servers have accepted.
      await signed({}, { alg: "HS256", kid: "k", key: hmac(publicText) }),
      await signed({}, { alg: "HS256", kid: "k", key: hmac(jwk.n ?? "") }),
      await signed({}, { alg: "HS256", kid: "k" }),
      await signed({}, { alg: "ES256", kid: "e", key: elliptic.privateKey }),
      await signed({}, { alg: "RS256", kid: "k", key: own.privateKey }),
      await signed({}, { alg: "RS256", kid: "own", jwk: own.jwk, key: own.privateKey }),
      await signed({}, { alg: "RS256", kid: "own", jku: `${keyServer.url}?evil`, key: own.privateKey }),
      await signed({}, { alg: "RS256", kid: "../../k", key: own.privateKey }),
      await signed({}, { alg: "RS384", kid: "k", key: (await generateKeyPair("RS384")).privateKey }),
      unsigned({ alg: "none" }),
      unsigned({ alg: "None", kid: "k" }),
      unsigned({ alg: "RS256", kid: "k", crit: ["b64"], b64: false }),
      unsigned({ alg: "RS256", kid: "k", crit: ["unheard-of"], "unheard-of": 1 }),
    ];
    for (const token of forged)
      expectProblem(await me(caller, token), 401, "unauthorized", INVALID_TOKEN_CHALLENGE);
    expect(keyServer.requests).toBe(1);

    // With a shared secret, tokens signed by a key pair are rejected.
    const withSecret = callerWith(shared);
    expectProblem(await me(withSecret, await signed({}, { alg: "HS384" })), 401, "unauthorized");
    expectProblem(await me(withSecret, accepted), 401, "unauthorized", INVALID_TOKEN_CHALLENGE);
    expectProblem(
      await me(withSecret, unsigned({ alg: "none" })),
      401,
      "unauthorized",
      INVALID_TOKEN_CHALLENGE,
    );
  });

  test.each(INVALID_CLAIMS)(
    "a token %s is rejected if it has no kid and multiple keys match",
    async (_, claims) => {
      const [old, current] = [await pair("ES256", "old"), await pair("ES256", "current")];
      keyServer.keys = [old.jwk, current.jwk];
      const caller = callerWith({
        algorithms: ["ES256"],
        jwksUrl: keyServer.url,
        audience: ["api", AUDIENCE],
      });
      const header = { alg: "ES256", key: current.privateKey };
      expect((await me(caller, await signed({}, header))).status).toBe(200);
      expectProblem(await me(caller, await signed(claims, header)), 401, "unauthorized");
    },
  );

  test("a key that the issuer has withdrawn stops verifying tokens after ten minutes", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    const caller = callerWith({ algorithms: ["ES256"], jwksUrl: keyServer.url });
    const { privateKey, jwk } = await pair("ES256", "a");
    const token = await signed({ exp: now() + 3600 }, { alg: "ES256", kid: "a", key: privateKey });
    keyServer.keys = [jwk];
    await me(caller, token);
    keyServer.keys = [];
    vi.advanceTimersByTime(599_999);
    expect((await me(caller, token)).status).toBe(200);
    vi.advanceTimersByTime(1);
    expectProblem(await me(caller, token), 401, "unauthorized");
  });

  test("a token without a kid is checked against all of the issuer's keys", async () => {
    const pairs = [await pair("ES256", "old"), await pair("ES256", "new")];
    const jwks = { keys: pairs.map(({ jwk }) => jwk) };
    const caller = callerWith({ algorithms: ["ES256"], jwks });
    for (const { privateKey } of pairs)
      expect((await me(caller, await signed({}, { alg: "ES256", key: privateKey }))).status).toBe(200);
    const { privateKey: stranger } = await pair("ES256", "old");
    for (const token of [
      await signed({}, { alg: "ES256", key: stranger }),
      await signed({ exp: now() - 60 }, { alg: "ES256", key: pairs[1]?.privateKey as CryptoKey }),
    ])
      expectProblem(await me(caller, token), 401, "unauthorized");
  });
});

function unsigned(header: object): string {
  const part = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
  return `${part(header)}.${part({ ...CLAIMS, exp: now() + 60 })}.${header && "AAAA"}`;
}
