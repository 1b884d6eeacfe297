import { createHash } from "node:crypto";
import { type JWTPayload, SignJWT } from "jose";

export const KEYS = { QSTASH_CURRENT_SIGNING_KEY: "sig_current", QSTASH_NEXT_SIGNING_KEY: "sig_next" };
export const ROUTE_URL = "https://app.example/api/report";
export const BODY = '{"to":"Zoë"}';

export interface MessageOptions {
  readonly url?: string;
  readonly key?: string;
  readonly alg?: string;
  readonly body?: string;
  /** Overrides the claims that QStash would sign. */
  readonly claims?: Readonly<Record<string, unknown>>;
  readonly headers?: Readonly<Record<string, string>>;
}

/** QStash pads its digests. */
export const digestOf = (body: string) => `${createHash("sha256").update(body).digest("base64url")}=`;

/** Builds a QStash request. signature.test.ts checks that QStash's own `Receiver` accepts it. */
export async function signedRequest(id: string | undefined, options: MessageOptions = {}): Promise<Request> {
  const { url = ROUTE_URL, key = KEYS.QSTASH_CURRENT_SIGNING_KEY, alg = "HS256", body = BODY } = options;
  const iat = Math.floor(Date.now() / 1000);
  const claims = { iss: "Upstash", sub: url, iat, nbf: iat, exp: iat + 300, body: digestOf(body) };
  const token = new SignJWT({ ...claims, ...options.claims } as JWTPayload).setProtectedHeader({ alg });
  const headers = {
    "upstash-signature": await token.sign(new TextEncoder().encode(key)),
    ...(id && { "upstash-message-id": id, "upstash-schedule-id": "scd_1" }),
    ...options.headers,
  };
  return new Request(url, { method: "POST", headers, body });
}
