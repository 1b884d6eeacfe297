import { MINUTE_MS } from "../scene.ts";

// What a person who saw every run, hold and wait expects of alerts, after docs/guides/service/operations.md. It shares no code
// with the service.

export const HELD_MS = 20 * MINUTE_MS;
export const WAITED_MS = 6 * MINUTE_MS;

/** The page's delays, each with two minutes for the next check and for instances that get in each other's way. */
export const DELAY_MS = { failure: 3 * MINUTE_MS, job: 17 * MINUTE_MS, lock: 12 * MINUTE_MS } as const;
/** For the latency of requests. */
const SLACK_MS = 3000;

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** A time in which something was wrong. */
export interface Trouble extends Period {
  /** From then on, an alert must be open. */
  readonly reportedBy: number;
  /** From then on, it keeps an earlier alert open. Default `from`. */
  readonly keepsOpenFrom?: number;
}

/** A job, or the holds or the waits of a lock. */
export interface Subject {
  readonly name: string;
  readonly troubles: readonly Trouble[];
  /** How long the service may take to read it again. */
  readonly delayMs: number;
  readonly removedAt?: number | undefined;
}

/** An alert, or its end, that the webhook has accepted. */
export interface Received {
  readonly at: number;
  readonly subject: string;
  readonly id: string;
  readonly text: string;
  readonly isEnd: boolean;
}

/** Returns how the messages differ from what is expected. `calm`: times at which the webhook has worked for a while. */
export function findFaults(subject: Subject, all: readonly Received[], calm: readonly number[]): string[] {
  const received = all.filter((message) => message.subject === subject.name);
  const faults = [
    ...received.map((message, i) => [message.at, judgeMessage(subject, message, received.slice(0, i))]),
    ...calm.map((at) => [at, judgeMoment(subject, received, at)]),
  ];
  return faults.flatMap(([at, fault]) =>
    fault ? `${subject.name} at ${toClock(Number(at))}: ${fault}` : [],
  );
}

function judgeMessage(subject: Subject, { at, id, text, isEnd }: Received, earlier: readonly Received[]) {
  const { troubles, delayMs, removedAt = Infinity } = subject;
  const previous = earlier.at(-1);
  const findCause = (sentAt: number) =>
    troubles.filter(({ from, to }) => from - SLACK_MS <= Math.min(sentAt, to) && to >= sentAt - delayMs);
  if (!isEnd) {
    if (previous?.isEnd === false || earlier.some((one) => one.id === id)) return "sent twice";
    return findCause(at).length === 0 && "reported without a cause";
  }
  if (previous?.isEnd !== false || previous.id !== id) return "ended, but not open";
  if (!text.startsWith("Resolved")) return at < removedAt && "no longer watched, but not removed";
  // The reading behind it is recent, and later than the beginning of what was reported.
  const since =
    Math.max(at - delayMs, Math.min(...findCause(previous.at).map(({ from }) => from))) + 2 * SLACK_MS;
  const isWell = (moment: number) =>
    !troubles.some(({ from, to }) => from + SLACK_MS < moment && moment < to - SLACK_MS);
  const ends = troubles.map(({ to }) => to).filter((to) => since <= to && to <= at + SLACK_MS);
  return ![since, ...ends].some(isWell) && "resolved without a recovery";
}

function judgeMoment(subject: Subject, received: readonly Received[], at: number) {
  const { troubles, delayMs, removedAt = Infinity } = subject;
  const isOpen = received.findLast((message) => message.at <= at)?.isEnd === false;
  if (!isOpen)
    return at < removedAt && troubles.some(({ reportedBy, to }) => reportedBy <= at && at < to) && "silent";
  const mayBeOpen = troubles.some(
    ({ from, keepsOpenFrom = from, to }) =>
      keepsOpenFrom - SLACK_MS <= at && at <= Math.min(to, removedAt) + delayMs,
  );
  return !mayBeOpen && "still open";
}

function toClock(at: number): string {
  return new Date(at).toISOString().slice(11, 19);
}
