// A file is decoded in one encoding, so text that was appended in another comes out garbled. dotenv would skip it, or
// treat it as part of the previous value or comment.

/** Read as UTF-16, each two bytes of UTF-8 or ANSI text become one of these, often a valid Chinese character. */
const WIDE_CHARACTERS_PATTERN = /[\u0100-\ufefe\uff00-\uffff]+/g;
/** Every setting's name has such a part, such as `HOLDFAST` or `REST_API`. The bytes of real words almost never do. */
const SETTING_NAME_PATTERN = /[A-Z_]{8}/;
/** Requires two other bytes before the line ending, because in some Indic scripts, every second byte is a CR or LF. */
const LINE_ENDING_PATTERN = /(?:^|[^\r\n]{2})[\r\n]+$/;

/**
 * Returns the index of the first line that was written in another encoding than it was read in, or -1.
 *
 * @param bytes - The file that `lines` were decoded from.
 */
export function findGarbledLine(lines: readonly string[], bytes: Uint8Array): number {
  return lines.findIndex((line, i) => {
    const isLast = i === lines.length - 1;
    // Read as UTF-8, UTF-16 has a NUL next to each ASCII character. NULs after the last line are only padding.
    if (line.includes("\0")) return !isLast || /[^\0]/.test(line);
    // Whatever is appended to UTF-16 leaves a wide character at the very end, where PowerShell writes a newline. It
    // could be a real character, but guessing wrong would corrupt a value. Only UTF-16 has zero bytes without NULs.
    if (isLast && /[^\0-\xff]$/.test(line) && bytes.includes(0)) return true;
    return line.match(WIDE_CHARACTERS_PATTERN)?.some(hidesText) ?? false;
  });
}

/**
 * Whether the characters' bytes spell a setting or end a line. This finds garbled text that's no longer at the end of a
 * UTF-16 file, because more UTF-16 was appended or an editor converted the file.
 */
function hidesText(wideCharacters: string): boolean {
  const bytes = Buffer.from(wideCharacters, "utf16le");
  const littleEndian = bytes.toString("latin1");
  const bigEndian = bytes.swap16().toString("latin1");
  // In big-endian order, common words such as 线上 end in an LF byte.
  return SETTING_NAME_PATTERN.test(`${littleEndian} ${bigEndian}`) || LINE_ENDING_PATTERN.test(littleEndian);
}
