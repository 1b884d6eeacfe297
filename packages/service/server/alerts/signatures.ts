import { signingKeys } from "../options/alerts.ts";

/** Returns the `webhook-signature` header: one HMAC-SHA256 signature per key. The receiver accepts any of them. */
export async function createSignatureHeader(secret: string, text: string): Promise<string> {
  const pendingSignatures = signingKeys(secret).map(async (bytes) => {
    const hmac = { name: "HMAC", hash: "SHA-256" };
    const key = await crypto.subtle.importKey("raw", bytes, hmac, false, ["sign"]);
    const signature = new Uint8Array(await crypto.subtle.sign("HMAC", key, new TextEncoder().encode(text)));
    return `v1,${btoa(String.fromCharCode(...signature))}`;
  });
  return (await Promise.all(pendingSignatures)).join(" ");
}
