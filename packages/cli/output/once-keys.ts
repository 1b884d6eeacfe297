import type { ExplainedKey } from "@holdfast/sdk/internal";
import { escapeUnprintable, formatDuration, formatTimestamp } from "./text.ts";

/** Formats a `once` key for the stable `--json` output. */
export function onceKeyToJson({
  key,
  state,
  attempts,
  fence,
  error,
  result,
  retryStatus,
  ...times
}: ExplainedKey): object {
  const [startedAt, endedAt, keptUntil] = [times.startedAt, times.endedAt, times.keptUntil].map((ms) =>
    ms === null ? null : formatTimestamp(ms),
  );
  // `retryStatus` is set for a request that won't run again, even an interrupted one. Report it as `remembered`,
  // because users' scripts take that state to mean "won't run again".
  return {
    key,
    state: retryStatus === undefined ? state : "remembered",
    attempts,
    fence,
    startedAt,
    endedAt,
    keptUntil,
    error,
    result,
  };
}

/** One line per known field, because keys and errors are too long for columns. */
export function formatOnceKey(report: ExplainedKey): string {
  const lines = {
    "ONCE KEY": report.key,
    STATE: `${report.state}. ${report.meaning}`,
    STARTED: formatWithRelativeTime(report.startedAt),
    ENDED: formatWithRelativeTime(report.endedAt),
    ATTEMPTS: report.attempts,
    FENCE: report.fence,
    "KEPT UNTIL": formatWithRelativeTime(report.keptUntil),
    "LAST ERROR": report.error,
    RESULT: report.result === undefined ? null : (report.readable?.text ?? "-"),
    BODY: report.readable?.body ?? null,
  };
  return Object.entries(lines)
    .filter(([, value]) => value !== null)
    .map(([label, value]) => `${label.padEnd(12)}${escapeUnprintable(String(value))}`)
    .join("\n");
}

function formatWithRelativeTime(ms: number | null): string | null {
  if (ms === null) return null;
  const remainingMs = ms - Date.now();
  return `${formatTimestamp(ms)} (${remainingMs > 0 ? `in ${formatDuration(remainingMs)}` : `${formatDuration(-remainingMs)} ago`})`;
}
