import { signingKeys } from "../options/alerts.ts";

/** Returns the value of `webhook-signature`: HMAC-SHA256 with each key, of which the receiver accepts any. */
export async function signatures(secret: string, text: string): Promise<string> {
  const signed = signingKeys(secret).map(async (bytes) => {
    const hmac = { name: "HMAC", hash: "SHA-256" };
    const key = await crypto.subtle.importKey("raw", bytes, hmac, false, ["sign"]);
    const signature = new Uint8Array(await crypto.subtle.sign("HMAC", key, new TextEncoder().encode(text)));
    return `v1,${btoa(String.fromCharCode(...signature))}`;
  });
  return (await Promise.all(signed)).join(" ");
}
