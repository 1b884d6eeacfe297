import { readFileSync } from "node:fs";
import { join } from "node:path";

/** A self-signed certificate for 127.0.0.1, and its key. It isn't marked as a CA, because Deno would reject it. */
export const CERTIFICATE_FILE: string = join(import.meta.dirname, "loopback.pem");
export const CERTIFICATE: string = readFileSync(CERTIFICATE_FILE, "utf8");

/** Environment variables that make Node, Deno, and Bun trust the certificate. */
export const TRUST_ENV = { NODE_EXTRA_CA_CERTS: CERTIFICATE_FILE, DENO_CERT: CERTIFICATE_FILE } as const;
