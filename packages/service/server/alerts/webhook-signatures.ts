import { encodeBase64 } from "hono/utils/encode";
import { signingKeys } from "../options/alerts.ts";

/** Returns the `webhook-signature` header: one HMAC-SHA256 signature per key. The receiver accepts any of them. */
export async function createSignatureHeader(secret: string, signedContent: string): Promise<string> {
  const pendingSignatures = signingKeys(secret).map(async (keyBytes) => {
    const hmacAlgorithm = { name: "HMAC", hash: "SHA-256" };
    const key = await crypto.subtle.importKey("raw", keyBytes, hmacAlgorithm, false, ["sign"]);
    const signature = await crypto.subtle.sign("HMAC", key, new TextEncoder().encode(signedContent));
    return `v1,${encodeBase64(signature)}`;
  });
  return (await Promise.all(pendingSignatures)).join(" ");
}
