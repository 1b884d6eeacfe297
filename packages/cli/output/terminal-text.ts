import { styleText } from "node:util";
import widthOf from "fast-string-width";
import { wrapAnsi } from "fast-wrap-ansi";
import prettyMs from "pretty-ms";

/** Escapes control and invisible characters, so arbitrary names can't manipulate the terminal. */
export function escapeUnprintable(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu,
    (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`,
  );
}

/** Returns bold text if the terminal supports it (no-color.org). */
function formatHeading(text: string): string {
  const canStyleText = process.stdout.isTTY && !process.env.NO_COLOR && process.env.TERM !== "dumb";
  return canStyleText ? styleText("bold", text) : text;
}

export function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

export function printMessage(text: string): void {
  process.stderr.write(`holdfast: ${text.split("\n").map(escapeUnprintable).join("\n")}\n`);
}

export function formatTimestamp(timestampMs: number): string {
  return new Date(timestampMs).toISOString();
}

/** Formats a duration without spaces: `2h5m`, `12s`, `340ms`. Negative durations become `0s`. */
export function formatDuration(durationMs: number): string {
  const roundedMs =
    durationMs < 1000 ? Math.max(Math.round(durationMs), 0) : Math.floor(durationMs / 1000) * 1000;
  return roundedMs === 0 ? "0s" : prettyMs(roundedMs, { unitCount: 2, hideYear: true }).replaceAll(" ", "");
}

const COLUMN_GAP = 2;

/**
 * Formats a table that both people and `awk` can read. Columns are aligned and two spaces apart. If `widths` (in
 * characters) is set, long cells wrap.
 */
export function formatTable(
  headers: readonly string[],
  rows: readonly (readonly (string | number)[])[],
  widths?: readonly number[],
): string {
  const allRows = [
    headers.map(formatHeading),
    ...rows.map((row) => row.map((cell) => escapeUnprintable(String(cell)))),
  ];
  const columnWidths =
    widths ??
    headers.map((_, i) => allRows.reduce((max, row) => Math.max(max, widthOf(row[i] ?? "") + COLUMN_GAP), 0));
  const padCell = (text: string, i: number) =>
    text + " ".repeat(Math.max((columnWidths[i] ?? 0) - widthOf(text), 0));
  return allRows
    .flatMap((row) => {
      const cells = row.map((cell, i) =>
        widths ? wrapAnsi(cell, (widths[i] ?? 0) - COLUMN_GAP).split("\n") : [cell],
      );
      const rowHeight = Math.max(...cells.map(({ length }) => length));
      return Array.from({ length: rowHeight }, (_, lineIndex) =>
        cells
          .map((lines, i) => padCell(lines[lineIndex] ?? "", i))
          .join("")
          .trimEnd(),
      );
    })
    .join("\n");
}
