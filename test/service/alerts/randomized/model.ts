import { MINUTE_MS } from "../fixture.ts";

// Models the alerts expected by an observer of every run, hold, and wait, based on docs/guides/service/operations.md.
// Shares no code with the service.

export const HELD_MS = 20 * MINUTE_MS;
export const WAITED_MS = 6 * MINUTE_MS;

/** The documented delays, plus two minutes for the next check and contention between instances. */
export const DELAY_MS = { failure: 3 * MINUTE_MS, job: 17 * MINUTE_MS, lock: 12 * MINUTE_MS } as const;
/** Allows for request latency. */
const SLACK_MS = 3000;

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** A period when something was wrong. */
export interface Trouble extends Period {
  /** An alert must be open by this time. */
  readonly reportedBy: number;
  /** When this problem starts keeping an earlier alert open. Default: `from`. */
  readonly keepsOpenFrom?: number;
}

/** What an alert is about: a job, a lock's holds, or a lock's waits. */
export interface Subject {
  readonly name: string;
  readonly troubles: readonly Trouble[];
  /** How long the service may take to recheck this subject. */
  readonly delayMs: number;
  readonly removedAt?: number | undefined;
}

/** An alert or resolution accepted by the webhook. */
export interface Received {
  readonly at: number;
  readonly subject: string;
  readonly id: string;
  readonly text: string;
  readonly isEnd: boolean;
}

/** Compares messages with the model. `calm` lists times when the webhook had been healthy for a while. */
export function findFaults(subject: Subject, all: readonly Received[], calm: readonly number[]): string[] {
  const received = all.filter((message) => message.subject === subject.name);
  const faults = [
    ...received.map((message, i) => [message.at, checkMessage(subject, message, received.slice(0, i))]),
    ...calm.map((at) => [at, checkMoment(subject, received, at)]),
  ];
  return faults.flatMap(([at, fault]) =>
    fault ? `${subject.name} at ${toClock(Number(at))}: ${fault}` : [],
  );
}

function checkMessage(subject: Subject, { at, id, text, isEnd }: Received, earlier: readonly Received[]) {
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
  // A resolution must be based on a recent reading, taken after the reported problem began.
  const since =
    Math.max(at - delayMs, Math.min(...findCause(previous.at).map(({ from }) => from))) + 2 * SLACK_MS;
  const isWell = (moment: number) =>
    !troubles.some(({ from, to }) => from + SLACK_MS < moment && moment < to - SLACK_MS);
  const ends = troubles.map(({ to }) => to).filter((to) => since <= to && to <= at + SLACK_MS);
  return ![since, ...ends].some(isWell) && "resolved without a recovery";
}

function checkMoment(subject: Subject, received: readonly Received[], at: number) {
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
