import { markdownTable } from "../support/markdown.ts";
import type { Row } from "./bench.ts";

/** Each scenario as a Markdown table, with a row per library and a column per metric. */
export function tables(rows: readonly Row[], text: (row: Row | undefined) => string = cell): string {
  const scenarios = Map.groupBy(rows, ({ scenario, rttMs }) =>
    rttMs > 0 ? `${scenario}, RTT ${rttMs} ms` : scenario,
  );
  const titleOf = ({ metric, unit }: Row) => (NAMED.includes(unit) ? `${metric} (${unit})` : metric);
  return [...scenarios]
    .map(([title, own]) =>
      section(
        title,
        grid(
          own,
          ({ peer }) => peer,
          titleOf,
          ([row]) => text(row),
        ),
      ),
    )
    .join("\n\n");
}

/** Units that are not obvious from the metric's name. */
const NAMED = ["ms", "µs", "%", "bytes", "MB", "per second", "1 = yes"];

export const section = (title: string, table: string): string => `### ${title}\n\n${table}`;

/** Builds a table with a row per `down` value and a column per `across` value. */
export function grid(
  rows: readonly Row[],
  down: (row: Row) => string,
  across: (row: Row) => string,
  text: (rows: readonly Row[]) => string = ([row]) => cell(row),
): string {
  const columns = [...new Set(rows.map(across))];
  return markdownTable(
    ["", ...columns],
    [...Map.groupBy(rows, down)].map(([line, own]) => [
      line,
      ...columns.map((column) => text(own.filter((row) => across(row) === column))),
    ]),
  );
}

export function cell(row: Row | undefined): string {
  if (!row) return "–";
  return row.median === null ? "never" : figure(row.median);
}

/** Formats the median, plus the minimum and maximum if they differ. */
function cellWithSpread(row: Row | undefined): string {
  if (row?.min == null || row.max === null || row.min === row.max) return cell(row);
  return `${cell(row)} (${figure(row.min)}–${figure(row.max)})`;
}

export const tablesWithSpread = (rows: readonly Row[]): string => tables(rows, cellWithSpread);

/** More than three digits would be noise. */
function figure(value: number): string {
  if (Number.isInteger(value)) return value.toLocaleString("en");
  const size = Math.abs(value);
  if (size >= 100) return Math.round(value).toLocaleString("en");
  return value.toFixed(size >= 10 ? 1 : size >= 0.1 ? 2 : 4);
}
