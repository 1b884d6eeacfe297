import type { Reply } from "../store/store.ts";
import { decodeWhole, list } from "./replies.ts";

/** Continues a sentence about a value that has not arrived as it is stored. */
export const NOT_TEXT =
  "is not UTF-8 text, or begins with a byte-order mark that the Redis client drops, so it cannot be read unchanged";

/** Whether the strings of a reply are those that the server has sent. `measure` is its result of `lib/text.lua`. */
export function isIntact(reply: Reply | undefined, measure: Reply | undefined): boolean {
  const [bytes, replacements] = list(measure);
  const received = joinStrings(reply);
  return (
    new TextEncoder().encode(received).length === decodeWhole(bytes) &&
    received.split("\uFFFD").length - 1 === decodeWhole(replacements)
  );
}

function joinStrings(reply: Reply | undefined): string {
  if (Array.isArray(reply)) return reply.map(joinStrings).join("");
  return typeof reply === "string" ? reply : "";
}
