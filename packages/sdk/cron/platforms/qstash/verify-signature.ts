import { base64url, type JWTPayload, jwtVerify } from "jose";
import { hash } from "../../../core/sha-hashes.ts";
import type { IncomingRequest } from "./incoming-request.ts";
import { matchesSignedUrl } from "./signed-url.ts";

/**
 * The signature's `nbf` (not before) claim is the time when QStash sent the message. Without this tolerance, a machine
 * with a slightly slow clock would reject every message.
 */
const CLOCK_TOLERANCE_S = 5;

/** Returns an environment variable, or "" if it isn't set. */
type ReadVariable = (name: string) => string;

/**
 * Returns why the request is rejected, or `undefined` if it's valid. The reason never quotes the request, whose URL may
 * contain secrets.
 *
 * @param url - The exact URL that the message must be signed for. Without it, the request's URL must match,
 *   apart from the changes that hosts make.
 */
export async function findSignatureProblem(
  { request, readBody }: IncomingRequest,
  readEnv: ReadVariable,
  url: string | undefined,
): Promise<string | undefined> {
  const token = request.headers.get("upstash-signature");
  if (!token)
    return "it has no Upstash-Signature header. To call the route yourself, set CRON_SECRET and send it as a bearer token";
  const signingKeys = readSigningKeys(request.headers, readEnv);
  if (signingKeys.length === 0)
    return (
      `QSTASH_CURRENT_SIGNING_KEY and QSTASH_NEXT_SIGNING_KEY aren't set. Copy them from ${describeKeyLocation(readEnv)}. ` +
      "In a Worker, call the route with (request, env, ctx)"
    );
  const jwtClaims = await verifyToken(token, signingKeys, describeKeyLocation(readEnv));
  if (typeof jwtClaims === "string") return jwtClaims;
  if (url !== undefined && jwtClaims.sub !== url)
    return "it was signed for another URL. Set the url option to the exact URL that QStash calls";
  if (url === undefined && !matchesSignedUrl(jwtClaims.sub ?? "", request.url))
    return "it was signed for another path or query. If a proxy or a rewrite changes them, set the url option to the public URL";
  const bodyDigest = base64url.encode(await hash("SHA-256", new Uint8Array(await readBody())));
  if (bodyDigest === String(jwtClaims.body).replace(/==?$/, "")) return undefined;
  return "its body doesn't match the signature. Check that no proxy or middleware changes the body";
}

/** Each QStash region has its own keys, in variables such as `US_EAST_1_QSTASH_CURRENT_SIGNING_KEY`. */
function readSigningKeys(headers: Headers, readEnv: ReadVariable): string[] {
  const region = headers.get("upstash-region")?.toUpperCase().replaceAll("-", "_") ?? "";
  // The header isn't signed, so it must not be able to select an arbitrary variable.
  const envPrefixes = /^[A-Z]{2}_[A-Z]+_\d$/.test(region) ? [`${region}_`, ""] : [""];
  return envPrefixes
    .flatMap((prefix) =>
      ["CURRENT", "NEXT"].map((keyVersion) => readEnv(`${prefix}QSTASH_${keyVersion}_SIGNING_KEY`)),
    )
    .filter((key) => key !== "");
}

/**
 * With `QSTASH_DEV`, Upstash's SDK accepts its development server's keys automatically. Holdfast doesn't, because those
 * keys are public, so anyone could run the job if the variable reached production.
 */
function describeKeyLocation(readEnv: ReadVariable): string {
  return ["true", "1"].includes(readEnv("QSTASH_DEV"))
    ? "the output of the development server (npx @upstash/qstash-cli dev), because Holdfast doesn't load keys for QSTASH_DEV"
    : "the Upstash console";
}

async function verifyToken(
  token: string,
  signingKeys: readonly string[],
  keyLocationHint: string,
): Promise<JWTPayload | string> {
  for (const key of signingKeys) {
    try {
      const { payload } = await jwtVerify(token, new TextEncoder().encode(key), {
        algorithms: ["HS256"],
        issuer: "Upstash",
        requiredClaims: ["exp"],
        clockTolerance: CLOCK_TOLERANCE_S,
      });
      return payload;
    } catch (error) {
      // jose checks the claims only after a key has matched.
      const { claim } = error as { readonly claim?: string };
      if (claim === "exp" || claim === "nbf")
        return "its signature has expired or isn't valid yet. Check this machine's clock";
      if (claim) return `its signature has an invalid ${claim} claim`;
    }
  }
  return `its signature doesn't match any signing key. Compare your keys with the ones in ${keyLocationHint}`;
}
