import { type ErrorCode, HoldfastError } from "../../core/errors.ts";
import { decodeTaggedJson, encodeTaggedJson } from "./type-preserving-json.ts";

// The protocol between a Worker and its Durable Object. A command POSTs a `CommandCall` and receives an `Answer`.
// A subscription is a WebSocket that relays messages verbatim from the channel named in the URL.
//
// The two sides can run different versions during a deployment, or if the Durable Object class belongs to another
// Worker. Every request and response therefore includes its protocol version, and each side rejects versions newer than
// its own. Increment the version if older code would misinterpret a call or reply. Keep responding to the last
// release's callers in the version that they use.

export const PROTOCOL_VERSION = 1;
export const VERSION_HEADER = "holdfast-protocol";

/** Stubs ignore the host. */
export const STUB_REQUEST_URL = "https://holdfast.invalid/";

export type Answer =
  { readonly reply: unknown } | { readonly error: { readonly code: ErrorCode; readonly message: string } };

export function versionHeaders(): Record<string, string> {
  return { [VERSION_HEADER]: String(PROTOCOL_VERSION) };
}

export function protocolVersionOf({ headers }: Request | Response): number {
  return Number(headers.get(VERSION_HEADER)) || 0;
}

export function encodeResponse(result: Answer): Response {
  return new Response(encodeTaggedJson(result), { headers: versionHeaders() });
}

/** @throws HoldfastError if the object responded with an error. */
export function decodeResponse(text: string): unknown {
  const result = decodeTaggedJson(text) as Answer;
  if ("error" in result) throw new HoldfastError(result.error.code, result.error.message);
  return result.reply;
}

export function versionMismatchError(newerPeerName: string, olderPeerName: string): HoldfastError {
  return new HoldfastError(
    "refused",
    `${newerPeerName} runs a newer version of Holdfast, which ${olderPeerName} does not understand. This resolves once deployment ` +
      "finishes. If the HoldfastObject class belongs to another Worker, deploy both with the same version.",
  );
}
