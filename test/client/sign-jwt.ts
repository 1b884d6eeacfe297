import { SignJWT } from "jose";
import type { JwtIssuer } from "../../packages/service/server/index.ts";

const SECRET = "what-the-tests-sign-their-tokens-with";

/** Allows everything, so only each token's claims limit access. */
export const ISSUER: JwtIssuer = {
  issuer: "https://app.example",
  audience: "locks",
  algorithms: ["HS256"],
  secret: SECRET,
  scopes: ["locks:acquire", "locks:read", "locks:take-over", "locks:admin"],
  prefixes: [""],
  clockToleranceS: 0,
};

export interface TokenPermissions {
  readonly issuer?: string;
  readonly scope?: string;
  readonly prefixes?: readonly string[];
  readonly names?: readonly string[];
  readonly seconds?: number;
}

export function signToken(user: string, permissions: TokenPermissions = {}): Promise<string> {
  const {
    issuer = ISSUER.issuer,
    scope = "locks:acquire locks:read",
    prefixes,
    names,
    seconds = 600,
  } = permissions;
  return new SignJWT({ scope, holdfast_prefixes: prefixes, holdfast_names: names })
    .setProtectedHeader({ alg: "HS256" })
    .setIssuer(issuer)
    .setAudience("locks")
    .setSubject(user)
    .setExpirationTime(`${seconds} seconds`)
    .sign(new TextEncoder().encode(SECRET));
}
