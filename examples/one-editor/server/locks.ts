import { createClient } from "holdfast/client";
import { lockService } from "holdfast/hono";
import { SignJWT } from "jose";

const {
  UPSTASH_REDIS_REST_URL,
  UPSTASH_REDIS_REST_TOKEN,
  HOLDFAST_NAMESPACE,
  LOCK_OPERATOR_KEY = "",
  LOCK_TOKEN_SECRET = "",
} = process.env;

export const service = lockService({
  redis: { url: UPSTASH_REDIS_REST_URL, token: UPSTASH_REDIS_REST_TOKEN },
  namespace: HOLDFAST_NAMESPACE || "holdfast",
  operatorKey: LOCK_OPERATOR_KEY,
  jwt: [
    {
      issuer: "https://app.example",
      audience: "locks",
      algorithms: ["HS256"],
      secret: LOCK_TOKEN_SECRET,
      // The maximum permissions for a token.
      scopes: ["locks:acquire", "locks:read", "locks:take-over"],
      prefixes: ["document:"],
      maxTtlMs: 60_000,
    },
  ],
});

/** Signs the token that a user's pages send to the lock service. */
export function signLockToken(user: string, documentIds: string[]): Promise<string> {
  return new SignJWT({
    scope: "locks:acquire locks:read locks:take-over",
    holdfast_names: documentIds.map((id) => `document:${id}`),
  })
    .setProtectedHeader({ alg: "HS256" })
    .setIssuer("https://app.example")
    .setAudience("locks")
    .setSubject(user)
    .setIssuedAt()
    .setExpirationTime("10 minutes")
    .sign(new TextEncoder().encode(LOCK_TOKEN_SECRET));
}

/** The server's own client. It calls the service in-process, so the URL's host doesn't matter. */
export const locks = createClient({
  url: "http://localhost",
  token: LOCK_OPERATOR_KEY,
  fetch: async (url, init) => service.fetch(new Request(url, init)),
});
