// A file is decoded in one encoding, so text that was appended in another comes out garbled. dotenv would skip it, or
// treat it as part of the previous value or comment.

/** Read as UTF-16, text in any other encoding turns into these, often into valid Chinese characters. */
const WIDE_CHARACTER_PATTERN = /[\u0100-\ufefe\uff00-\uffff]/;
/** Every assignment of a setting contains a match. Matching more than that only rejects more. */
const SETTING_PATTERN = /(?:HOLDFAST_\w{1,40}|_URL|_TOKEN)\s*[=:]/i;

/** Returns the index of the first line that may have been written in another encoding than it was read in, or -1. */
export function findGarbledLine(lines: readonly string[], isUtf16: boolean): number {
  return lines.findIndex((line, i) => {
    // Read as UTF-8, UTF-16 has a NUL next to each ASCII character. NULs after the last line are only padding.
    if (line.includes("\0")) return i < lines.length - 1 || /[^\0]/.test(line);
    const wideIndex = line.search(WIDE_CHARACTER_PATTERN);
    if (wideIndex === -1) return false;
    const [start, rest] = [line.slice(0, wideIndex), line.slice(wideIndex)];
    // An editor may have converted a mixed file, which keeps the garbled text.
    if (!isUtf16) return hidesSetting(rest.replace(/[\0-\xff]/g, ""));
    // Real text can't be told from garbled text, so it's only accepted where it can't change a setting.
    const isIgnored = start.includes("#") || (start.includes("=") && !SETTING_PATTERN.test(start));
    return !isIgnored || hidesSetting(rest);
  });
}

/** Whether the text's UTF-16 bytes, in either order, assign a setting. */
function hidesSetting(text: string): boolean {
  const bytes = Buffer.from(text, "utf16le");
  const bothOrders = `${bytes.toString("latin1")} ${bytes.swap16().toString("latin1")}`;
  return SETTING_PATTERN.test(bothOrders.replaceAll("\0", ""));
}
