import type { SendOutcome } from "./replies.ts";

const WORDS = /[\p{L}\p{N}_-]+/gu;
const MAX_SHOWN_LENGTH = 200;
/** Servers quote only the beginning of a long argument. */
const MAX_QUOTED_LENGTH = 4096;
/** A word of this length that occurs within another is no coincidence. */
const MIN_PART_LENGTH = 8;
/** Longer than the words of an error text, and shorter than a token, a digest, or either of them encoded. */
const MIN_TOKEN_LENGTH = 20;

/**
 * Returns the server's error line with "…" for everything that it quotes of the command. Works on words, since a server
 * may cut, split or escape what it quotes.
 */
export function redact(line: string, sent: readonly string[]): string {
  const sentWords = new Set(sent.flatMap((part) => part.slice(0, MAX_QUOTED_LENGTH).match(WORDS) ?? []));
  const longWords = [...sentWords].filter((word) => word.length >= MIN_PART_LENGTH);
  const wasSent = (word: string) =>
    sentWords.has(word) ||
    word.length >= MIN_TOKEN_LENGTH ||
    longWords.some((long) => word.includes(long)) ||
    (word.length >= MIN_PART_LENGTH && sent.some((part) => part.includes(word)));
  return line
    .slice(0, MAX_QUOTED_LENGTH)
    .split(/[\s\p{Cc}]+/u)
    .map((piece) => (piece.match(WORDS)?.some(wasSent) ? "…" : piece))
    .join(" ")
    .replace(/…( …)+/g, "…")
    .slice(0, MAX_SHOWN_LENGTH)
    .trimEnd();
}

/** A shorter token, such as the "x" of a test, occurs in most texts by coincidence, so it is not searched for. */
export const MIN_SECRET_LENGTH = 4;

/** Removes the token from error lines, in case a proxy repeats the headers of the request. */
export function withoutToken(outcomes: readonly SendOutcome[], token: string): readonly SendOutcome[] {
  if (token.length < MIN_SECRET_LENGTH) return outcomes;
  return outcomes.map((one) => ("error" in one ? { error: one.error.replaceAll(token, "…") } : one));
}
