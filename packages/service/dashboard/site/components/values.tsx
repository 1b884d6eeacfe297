import { now } from "../api/clock.ts";
import { age, left, time, ZONE } from "./format.ts";

interface TimeLeftProps {
  readonly since: number;
  readonly expiresAt: number;
  readonly renewedAt?: number | undefined;
  readonly full?: boolean;
}

/** Shows a lease's remaining time. Also shows its last renewal, because a crashed holder stops renewing. */
export function TimeLeft({ since, expiresAt, renewedAt = since, full = false }: TimeLeftProps) {
  const never = full ? "not renewed yet" : undefined;
  const renewed = renewedAt > since ? `renewed ${age(now.value - renewedAt)} ago` : never;
  return (
    <span class="time-left">
      {left(expiresAt - now.value)}
      {renewed !== undefined && <span class="block muted small">{renewed}</span>}
    </span>
  );
}

/** Groups a fencing token's 16 digits with CSS only, so it copies as a plain number. */
export function Fence({ value }: { value: number }) {
  const groups = String(value).split(/(?=(?:\d{3})+$)/);
  return (
    <span class="fence">
      {groups.map((digits, index) => (
        <span key={index}>{digits}</span>
      ))}
    </span>
  );
}

const KINDS: Readonly<Record<string, string>> = {
  mutex: "Mutex",
  readwrite: "Read/write",
  semaphore: "Semaphore",
};

export function Kind({ value }: { value: string }) {
  return <span class="kind">{KINDS[value] ?? value}</span>;
}

/** A duration in a single unit: 38 s, 4 min, 2 h, 3 d. */
function coarse(ms: number): string {
  return age(ms).split(" ", 2).join(" ");
}

/** Formats the elapsed time, without the word `ago`. */
export function since(at: number): string {
  return coarse(now.value - at);
}

/** @param none - Placeholder for a missing time. */
export function FromNow({ at, none }: { at: number | null | undefined; none?: string }) {
  if (at === null || at === undefined) return <span class="muted">{none}</span>;
  const ms = at - now.value;
  const text = ms > 0 ? `in ${coarse(ms)}` : `${coarse(-ms)} ago`;
  return <Moment at={at} text={text} />;
}

export function At({ at }: { at: number }) {
  return <Moment at={at} text={time(at)} />;
}

const whole = new Intl.DateTimeFormat("en-GB", { dateStyle: "full", timeStyle: "long" });

function Moment({ at, text }: { at: number; text: string }) {
  return (
    <time class="moment" dateTime={new Date(at).toISOString()} title={`${whole.format(at)}, ${ZONE}`}>
      {text}
    </time>
  );
}
