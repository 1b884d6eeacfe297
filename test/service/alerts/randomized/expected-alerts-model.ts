import { MINUTE_MS } from "../service-with-webhook-fixture.ts";

// Models the alerts expected by an observer of every run, hold, and wait, based on docs/reference/service.md and
// the JSDoc of AlertsOptions.
// Shares no code with the service.

export const HOLD_THRESHOLD_MS = 20 * MINUTE_MS;
export const WAIT_THRESHOLD_MS = 6 * MINUTE_MS;

/** The documented delays, plus two minutes for the next check and contention between instances. */
export const DELAY_MS = { failure: 3 * MINUTE_MS, job: 17 * MINUTE_MS, lock: 12 * MINUTE_MS } as const;
/** Allows for request latency. */
const SLACK_MS = 3000;

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** A period when something was wrong. */
export interface ProblemPeriod extends Period {
  /** An alert must be open by this time. */
  readonly reportedBy: number;
  /** When this problem starts keeping an earlier alert open. Default: `from`. */
  readonly keepsOpenFrom?: number;
}

/** What an alert is about: a job, a lock's holds, or a lock's waits. */
export interface AlertSubject {
  readonly name: string;
  readonly troubles: readonly ProblemPeriod[];
  /** How long the service may take to recheck this subject. */
  readonly delayMs: number;
  readonly removedAt?: number | undefined;
}

/** An alert or resolution accepted by the webhook. */
export interface WebhookMessage {
  readonly at: number;
  readonly subject: string;
  readonly id: string;
  readonly text: string;
  readonly isEnd: boolean;
}

/** Compares messages with the model. `faultFreeTimes` lists times when the webhook had been healthy for a while. */
export function findViolations(
  subject: AlertSubject,
  messages: readonly WebhookMessage[],
  faultFreeTimes: readonly number[],
): string[] {
  const received = messages.filter((message) => message.subject === subject.name);
  const violations = [
    ...received.map((message, i) => [message.at, checkMessage(subject, message, received.slice(0, i))]),
    ...faultFreeTimes.map((at) => [at, checkStateAt(subject, received, at)]),
  ];
  return violations.flatMap(([at, violation]) =>
    violation ? `${subject.name} at ${formatTime(Number(at))}: ${violation}` : [],
  );
}

function checkMessage(
  subject: AlertSubject,
  { at, id, text, isEnd }: WebhookMessage,
  earlier: readonly WebhookMessage[],
) {
  const { troubles, delayMs, removedAt = Infinity } = subject;
  const previous = earlier.at(-1);
  const findCause = (sentAt: number) =>
    troubles.filter(({ from, to }) => from - SLACK_MS <= Math.min(sentAt, to) && to >= sentAt - delayMs);
  if (!isEnd) {
    if (previous?.isEnd === false || earlier.some((message) => message.id === id)) return "sent twice";
    return findCause(at).length === 0 && "reported without a cause";
  }
  if (previous?.isEnd !== false || previous.id !== id) return "ended, but not open";
  if (!text.startsWith("Resolved")) return at < removedAt && "no longer watched, but not removed";
  // A resolution must be based on a recent reading, taken after the reported problem began.
  const since =
    Math.max(at - delayMs, Math.min(...findCause(previous.at).map(({ from }) => from))) + 2 * SLACK_MS;
  const isHealthy = (timestamp: number) =>
    !troubles.some(({ from, to }) => from + SLACK_MS < timestamp && timestamp < to - SLACK_MS);
  const ends = troubles.map(({ to }) => to).filter((to) => since <= to && to <= at + SLACK_MS);
  return ![since, ...ends].some(isHealthy) && "resolved without a recovery";
}

function checkStateAt(subject: AlertSubject, received: readonly WebhookMessage[], at: number) {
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

function formatTime(at: number): string {
  return new Date(at).toISOString().slice(11, 19);
}
