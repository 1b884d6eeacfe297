import { signingKeys } from "../options/alerts.ts";

/** Returns the `webhook-signature` header: one HMAC-SHA256 signature per key. The receiver accepts any of them. */
export async function createSignatureHeader(secret: string, signedContent: string): Promise<string> {
  const pendingSignatures = signingKeys(secret).map(async (keyBytes) => {
    const hmacAlgorithm = { name: "HMAC", hash: "SHA-256" };
    const key = await crypto.subtle.importKey("raw", keyBytes, hmacAlgorithm, false, ["sign"]);
    const signature = new Uint8Array(
      await crypto.subtle.sign("HMAC", key, new TextEncoder().encode(signedContent)),
    );
    return `v1,${btoa(String.fromCharCode(...signature))}`;
  });
  return (await Promise.all(pendingSignatures)).join(" ");
}
