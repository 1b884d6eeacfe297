import { expect, test } from "vitest";
import { checkIssuers, type JwtIssuer } from "./jwt-issuers.ts";

const SECRET = "a secret that is thirty-two bytes or longer";
const ISSUER = "https://login.example/";
const shared = { secret: SECRET };

const checked = (...issuers: Partial<JwtIssuer>[]) =>
  checkIssuers(
    issuers.map((more) => ({
      issuer: ISSUER,
      audience: "locks",
      algorithms: ["HS256"],
      prefixes: [""],
      ...more,
    })),
    "jwt (HOLDFAST_JWT)",
    "n".repeat(40),
  );

test("by default, an issuer is named after its host, grants no locks:admin, and has a clock tolerance of 5 s", () => {
  expect(checked(shared)).toMatchObject([
    { name: "login.example", scopes: ["locks:acquire", "locks:read"], clockToleranceS: 5 },
  ]);
  expect(checked({ ...shared, issuer: "urn:my app|x" })[0]?.name).toBe("urn_my_app_x");
});

test.each<[string, Partial<JwtIssuer>]>([
  ["neither public keys nor a secret", {}],
  ["both a secret and a jwksUrl", { secret: SECRET, jwksUrl: "https://login.example/keys" }],
  ["a short secret", { secret: "short" }],
  ["a secret for an asymmetric algorithm", { secret: SECRET, algorithms: ["RS256"] }],
  [
    "a secret for a mix of symmetric and asymmetric algorithms",
    { secret: SECRET, algorithms: ["HS256", "ES256"] },
  ],
  ["a jwksUrl for a symmetric algorithm", { jwksUrl: "https://login.example/keys", algorithms: ["HS256"] }],
  ["a jwksUrl that uses plain HTTP", { jwksUrl: "http://login.example/keys", algorithms: ["ES256"] }],
  ["a private key in jwks", { jwks: { keys: [{ kty: "EC", d: "x" }] }, algorithms: ["ES256"] }],
  ["a symmetric key in jwks", { jwks: { keys: [{ kty: "oct", k: "x" }] }, algorithms: ["ES256"] }],
  ["no algorithm", { secret: SECRET, algorithms: [] }],
  ['the algorithm "none"', { secret: SECRET, algorithms: ["none" as "HS256"] }],
  ["a prefix template with no separator after {sub}", { secret: SECRET, prefixes: ["user:{sub}"] }],
  ["a prefix template with a letter after {sub}", { secret: SECRET, prefixes: ["user:{sub}x"] }],
  ["a misspelled placeholder in a prefix template", { secret: SECRET, prefixes: ["user:{subject}:"] }],
  ["a tenant too long for the namespace", { secret: SECRET, tenant: "a".repeat(24) }],
  ["a tenantClaim but no list of allowed tenants", { secret: SECRET, tenantClaim: "org" }],
  ["a misspelled option", { secret: SECRET, audiences: ["x"] } as Partial<JwtIssuer>],
])("a JWT issuer with %s is rejected as invalid", (_, issuer) => {
  expect(() => checked(issuer)).toThrow(/jwt \(HOLDFAST_JWT\) is invalid: \[/);
  expect(() => checked(issuer)).not.toThrow(SECRET);
});

test("two JWT issuers with the same name or URL are rejected as duplicates", () => {
  expect(() => checked(shared, shared)).toThrow(/duplicate issuers/);
  expect(() => checked(shared, { ...shared, issuer: `${ISSUER}two` })).toThrow(/duplicate names/);
});
