import type { Reply } from "../store/store.ts";
import { decodeInteger, decodeList } from "./decode-replies.ts";

export const NOT_UTF8_MESSAGE =
  "is not UTF-8 text, or starts with a byte-order mark that the Redis client drops, so it can't be read intact";

/** `utf8CheckCounts` has the server's counts of the reply's bytes and U+FFFD characters (see `lib/utf8-check.lua`). */
export function isIntactUtf8(reply: Reply | undefined, utf8CheckCounts: Reply | undefined): boolean {
  const [byteCount, replacementCharCount] = decodeList(utf8CheckCounts);
  const receivedText = joinStrings(reply);
  return (
    new TextEncoder().encode(receivedText).length === decodeInteger(byteCount) &&
    receivedText.split("\uFFFD").length - 1 === decodeInteger(replacementCharCount)
  );
}

function joinStrings(reply: Reply | undefined): string {
  if (Array.isArray(reply)) return reply.map(joinStrings).join("");
  return typeof reply === "string" ? reply : "";
}
