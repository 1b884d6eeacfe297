import { markdownTable } from "../support/markdown.ts";
import type { Row } from "./benchmark-runner.ts";

/** Each scenario as a Markdown table, with a row per library and a column per metric. */
export function formatTables(
  rows: readonly Row[],
  formatValue: (row: Row | undefined) => string = formatCell,
): string {
  const scenarios = Map.groupBy(rows, ({ scenario, rttMs }) =>
    rttMs > 0 ? `${scenario}, RTT ${rttMs} ms` : scenario,
  );
  const titleOf = ({ metric, unit }: Row) => (LABELED_UNITS.includes(unit) ? `${metric} (${unit})` : metric);
  return [...scenarios]
    .map(([title, groupRows]) =>
      formatSection(
        title,
        pivotTable(
          groupRows,
          ({ peer }) => peer,
          titleOf,
          ([row]) => formatValue(row),
        ),
      ),
    )
    .join("\n\n");
}

/** Units that are not obvious from the metric's name. */
const LABELED_UNITS = ["ms", "µs", "%", "bytes", "MB", "per second", "1 = yes"];

export const formatSection = (title: string, table: string): string => `### ${title}\n\n${table}`;

/** Builds a table with a row per `rowLabelOf` value and a column per `columnLabelOf` value. */
export function pivotTable(
  rows: readonly Row[],
  rowLabelOf: (row: Row) => string,
  columnLabelOf: (row: Row) => string,
  formatValue: (rows: readonly Row[]) => string = ([row]) => formatCell(row),
): string {
  const columns = [...new Set(rows.map(columnLabelOf))];
  return markdownTable(
    ["", ...columns],
    [...Map.groupBy(rows, rowLabelOf)].map(([rowLabel, groupRows]) => [
      rowLabel,
      ...columns.map((column) => formatValue(groupRows.filter((row) => columnLabelOf(row) === column))),
    ]),
  );
}

export function formatCell(row: Row | undefined): string {
  if (!row) return "–";
  return row.median === null ? "never" : formatNumber(row.median);
}

/** Formats the median, plus the minimum and maximum if they differ. */
function cellWithSpread(row: Row | undefined): string {
  if (row?.min == null || row.max === null || row.min === row.max) return formatCell(row);
  return `${formatCell(row)} (${formatNumber(row.min)}–${formatNumber(row.max)})`;
}

export const tablesWithSpread = (rows: readonly Row[]): string => formatTables(rows, cellWithSpread);

/** More than three digits would be noise. */
function formatNumber(value: number): string {
  if (Number.isInteger(value)) return value.toLocaleString("en");
  const magnitude = Math.abs(value);
  if (magnitude >= 100) return Math.round(value).toLocaleString("en");
  return value.toFixed(magnitude >= 10 ? 1 : magnitude >= 0.1 ? 2 : 4);
}
