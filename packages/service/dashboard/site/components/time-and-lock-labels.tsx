import { now } from "../api/server-clock.ts";
import { formatAge, formatTime, formatTimeLeft, TIME_ZONE } from "./formatters.ts";

interface TimeLeftProps {
  readonly since: number;
  readonly expiresAt: number;
  readonly renewedAt?: number | undefined;
  readonly full?: boolean;
}

/**
 * Shows a lease's remaining time. Also shows its last renewal, because a crashed holder stops renewing. Renewal times are
 * known only for a lock's latest eight holders.
 */
export function TimeLeft({ since, expiresAt, renewedAt = since, full = false }: TimeLeftProps) {
  const notRenewedText = full ? "not renewed yet" : undefined;
  const renewedText = renewedAt > since ? `renewed ${formatAge(now.value - renewedAt)} ago` : notRenewedText;
  return (
    <span class="time-left">
      {formatTimeLeft(expiresAt - now.value)}
      {renewedText !== undefined && <span class="block muted small">{renewedText}</span>}
    </span>
  );
}

/** Groups a fencing token's 16 digits with CSS only, so it copies as a plain number. */
export function FencingToken({ value }: { value: number }) {
  const digitGroups = String(value).split(/(?=(?:\d{3})+$)/);
  return (
    <span class="fence">
      {digitGroups.map((digits, index) => (
        <span key={index}>{digits}</span>
      ))}
    </span>
  );
}

const KIND_LABELS: Readonly<Record<string, string>> = {
  mutex: "Mutex",
  readwrite: "Read/write",
  semaphore: "Semaphore",
};

export function KindLabel({ value }: { value: string }) {
  return <span class="kind">{KIND_LABELS[value] ?? value}</span>;
}

/** A duration in a single unit: 38 s, 4 min, 2 h, 3 d. */
function formatShortDuration(ms: number): string {
  return formatAge(ms).split(" ", 2).join(" ");
}

/** Formats the elapsed time, without the word `ago`. */
export function formatElapsed(timestamp: number): string {
  return formatShortDuration(now.value - timestamp);
}

/** @param none - Placeholder for a missing time. */
export function RelativeTime({ at, none }: { at: number | null | undefined; none?: string }) {
  if (at === null || at === undefined) return <span class="muted">{none}</span>;
  const msFromNow = at - now.value;
  const text =
    msFromNow > 0 ? `in ${formatShortDuration(msFromNow)}` : `${formatShortDuration(-msFromNow)} ago`;
  return <TimeElement at={at} text={text} />;
}

export function AbsoluteTime({ at }: { at: number }) {
  return <TimeElement at={at} text={formatTime(at)} />;
}

const fullDateTimeFormat = new Intl.DateTimeFormat("en-GB", { dateStyle: "full", timeStyle: "long" });

function TimeElement({ at, text }: { at: number; text: string }) {
  return (
    <time
      class="moment"
      dateTime={new Date(at).toISOString()}
      title={`${fullDateTimeFormat.format(at)}, ${TIME_ZONE}`}
    >
      {text}
    </time>
  );
}
