import type { ExplainedKey } from "@holdfast/sdk/internal";
import { escapeUnprintable, formatDuration, formatTimestamp } from "./terminal-text.ts";

/** Formats a `once` key for the stable `--json` output. */
export function onceKeyToJson({
  key,
  state,
  attempts,
  fence,
  error,
  result,
  retryStatus,
  ...timestamps
}: ExplainedKey): object {
  const [startedAt, endedAt, keptUntil] = [
    timestamps.startedAt,
    timestamps.endedAt,
    timestamps.keptUntil,
  ].map((timestampMs) => (timestampMs === null ? null : formatTimestamp(timestampMs)));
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
export function formatOnceKey(keyReport: ExplainedKey): string {
  const valueByLabel = {
    "ONCE KEY": keyReport.key,
    STATE: `${keyReport.state}. ${keyReport.meaning}`,
    STARTED: formatWithRelativeTime(keyReport.startedAt),
    ENDED: formatWithRelativeTime(keyReport.endedAt),
    ATTEMPTS: keyReport.attempts,
    FENCE: keyReport.fence,
    "KEPT UNTIL": formatWithRelativeTime(keyReport.keptUntil),
    "LAST ERROR": keyReport.error,
    RESULT: keyReport.result === undefined ? null : (keyReport.readable?.text ?? "-"),
    BODY: keyReport.readable?.body ?? null,
  };
  return Object.entries(valueByLabel)
    .filter(([, value]) => value !== null)
    .map(([label, value]) => `${label.padEnd(12)}${escapeUnprintable(String(value))}`)
    .join("\n");
}

function formatWithRelativeTime(timestampMs: number | null): string | null {
  if (timestampMs === null) return null;
  const remainingMs = timestampMs - Date.now();
  return `${formatTimestamp(timestampMs)} (${remainingMs > 0 ? `in ${formatDuration(remainingMs)}` : `${formatDuration(-remainingMs)} ago`})`;
}
