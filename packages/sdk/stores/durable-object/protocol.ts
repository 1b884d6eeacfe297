import { type ErrorCode, HoldfastError } from "../../core/errors.ts";
import { decode, encode } from "./json.ts";

// What a Worker and its object say to each other. A command is a POST whose body is its `Call`, and is answered with an
// `Answer`. A subscription is a WebSocket for the channel in the URL, which carries the messages as they are.
//
// The two sides can run different versions: during a deployment, or if the class belongs to another Worker. So each
// request and response names its version, and each side refuses a newer one. Increase the version if the earlier one
// would misunderstand a call or a reply, and go on answering earlier callers in their version.

export const PROTOCOL_VERSION = 1;
export const VERSION_HEADER = "holdfast-protocol";

/** A stub ignores the host. */
export const OBJECT_URL = "https://holdfast.invalid/";

export type Answer =
  | { readonly reply: unknown }
  | { readonly error: { readonly code: ErrorCode; readonly message: string } };

export function versionHeaders(): Record<string, string> {
  return { [VERSION_HEADER]: String(PROTOCOL_VERSION) };
}

/** The version that a request or a response names, or 0. */
export function versionOf({ headers }: Request | Response): number {
  return Number(headers.get(VERSION_HEADER)) || 0;
}

export function encodeAnswer(answer: Answer): Response {
  return new Response(encode(answer), { headers: versionHeaders() });
}

/** Returns the reply. @throws HoldfastError that the object has answered with. */
export function decodeAnswer(text: string): unknown {
  const answer = decode(text) as Answer;
  if ("error" in answer) throw new HoldfastError(answer.error.code, answer.error.message);
  return answer.reply;
}

/** `newer` and `older` name the two sides. */
export function versionsDiffer(newer: string, older: string): HoldfastError {
  return new HoldfastError(
    "refused",
    `${newer} runs a newer version of Holdfast, which ${older} does not understand. This passes when a deployment ` +
      "is complete. If the class HoldfastObject belongs to another Worker, deploy both with the same version.",
  );
}
