import { backgroundTimer, type Clock } from "../clock.ts";
import { hasCode } from "../errors.ts";
import type { InContext } from "../request-scope.ts";
import { backOffMs } from "../store/retry.ts";

/** A request that no caller waits for: it renews a lease, or removes what a failed call left behind. */
export interface Task {
  readonly names: readonly string[];
  /** Runs work in the context that the task belongs to. */
  readonly inContext: InContext;
  /** Milliseconds until the task is pointless. */
  leftMs(): number;
  /** Called when that time has passed. */
  expire(): void;
  /** Whether it is sent at full speed after an outage. Other tasks start slowly, so as not to overload a store that recovers. */
  readonly isUrgent: boolean;
  /** How long a request of its lane may stay without an answer before another one is sent. */
  resendAfterMs(): number;
  /**
   * Sends one request for several tasks with the same `send`. Never rejects. Returns the error of each task that must be
   * sent again, and `undefined` for the others.
   *
   * @param isResent - Whether an overdue request is still open.
   */
  readonly send: (
    tasks: readonly never[],
    failures: Failures,
    isResent?: boolean,
  ) => Promise<readonly unknown[]>;
}

/**
 * Failures in a row: of the lane, or of one of the tasks if that has more. A program's own scheduler may pass them in an
 * object, as one release did.
 */
export type Failures = number | { readonly failures: number; readonly isResent: boolean };

/** What the lane knows about a task. Times are by the monotonic clock. */
interface Entry {
  readonly task: Task;
  /** Failures in a row. */
  failures: number;
  /** Set if the store refused this task alone, and not others. */
  retryAt: number;
  isSent: boolean;
}

interface Request {
  readonly entries: readonly Entry[];
  readonly sentAt: number;
}

/** The most names in one request. */
export const MAX_BATCH_NAMES = 100;
/** After a failure, the next request has this share of the names, in case the store fails for large ones or for one name. */
const SHRINK_SHARE = 1 / 10;
/** Concurrent requests while the store answers. Otherwise there is one at a time. */
const MAX_REQUESTS = 8;

/**
 * Sends the background tasks for one slot: in few requests of limited size, the most urgent first. By the rule in
 * `store/retry.ts`, each task is repeated with pauses until its time is over. While the store does not answer, the lane
 * sends one request at a time, however many tasks there are.
 *
 * A request without an answer becomes overdue: its tasks are sent again, but it stays open. The network may have lost
 * it, or the server may be slow, and only one of the two answers will tell.
 */
export class Lane {
  readonly #clock: Clock;
  readonly #shared: InContext;
  readonly #onEmpty: () => void;
  readonly #entries = new Map<Task, Entry>();
  /** The requests that wait for their answer, and are not overdue. */
  readonly #requests = new Set<Request>();
  #overdueRequests = 0;
  #failures = 0;
  /** Concurrent requests for tasks that are not urgent: one after a failure, and one more with each success. */
  #window = MAX_REQUESTS;
  /** The size of a request, as far as the store accepts it. */
  #maxNames = MAX_BATCH_NAMES;
  /** The timer alone is not enough for a pause: a Worker drops timers together with the request that set them. */
  #pausedSince = Number.NEGATIVE_INFINITY;
  #timer: unknown;
  #isScheduled = false;

  constructor(clock: Clock, shared: InContext, onEmpty: () => void) {
    this.#clock = clock;
    this.#shared = shared;
    this.#onEmpty = onEmpty;
  }

  add(task: Task): void {
    this.#entries.set(task, { task, failures: 0, retryAt: 0, isSent: false });
    this.#schedule();
  }

  delete(task: Task): void {
    if (this.#entries.delete(task)) this.#schedule();
  }

  /** Ends the pause after failures. */
  resume(): void {
    if (this.#failures === 0) return;
    this.#failures = 0;
    this.#schedule();
  }

  /** Not at once, so that tasks which are added together go into one request. */
  readonly #schedule = (): void => {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#shared(() => {
      this.#isScheduled = false;
      this.#clock.clearTimeout(this.#timer);
      this.#run();
    });
  };

  #run(): void {
    const now = this.#clock.now();
    let resendAfterMs = Number.POSITIVE_INFINITY;
    for (const task of this.#entries.keys()) {
      if (task.leftMs() > 0) resendAfterMs = Math.min(resendAfterMs, task.resendAfterMs());
      else if (this.#entries.delete(task)) task.expire();
    }
    if (this.#entries.size === 0) {
      this.#onEmpty();
      return;
    }
    for (const request of this.#requests)
      if (now >= request.sentAt + resendAfterMs) this.#markOverdue(request);

    const resumesAt = this.#pausedSince + pauseMs(this.#failures, resendAfterMs);
    while (now >= resumesAt && this.#hasRoom()) {
      const entries = this.#nextBatch(now);
      if (entries.length === 0) break;
      void this.#send({ entries, sentAt: now });
    }
    this.#timer = backgroundTimer(
      this.#clock,
      this.#schedule,
      this.#nextRunAt(resumesAt, resendAfterMs) - now,
    );
  }

  #hasRoom(): boolean {
    if (this.#failures > 0) return this.#requests.size === 0;
    const isUrgent = [...this.#entries.keys()].some((task) => task.isUrgent);
    return this.#requests.size < (isUrgent ? MAX_REQUESTS : this.#window);
  }

  /** When a request becomes overdue, or a task that waits may be sent. */
  #nextRunAt(resumesAt: number, resendAfterMs: number): number {
    let at = Number.POSITIVE_INFINITY;
    for (const { sentAt } of this.#requests) at = Math.min(at, sentAt + resendAfterMs);
    if (!this.#hasRoom()) return at;
    for (const { isSent, retryAt } of this.#entries.values())
      if (!isSent) at = Math.min(at, Math.max(retryAt, resumesAt));
    return at;
  }

  /** Takes the most urgent task, and others that fit into the same request. */
  #nextBatch(now: number): Entry[] {
    const ready = [...this.#entries.values()]
      .filter(({ isSent, retryAt }) => !isSent && retryAt <= now)
      .map((entry) => ({ entry, leftMs: entry.task.leftMs() }))
      // What has failed before goes last, so that it does not keep the rest from being sent.
      .sort((a, b) => a.entry.failures - b.entry.failures || a.leftMs - b.leftMs)
      .map(({ entry }) => entry);
    const maxNames = Math.min(this.#maxNames, MAX_BATCH_NAMES * SHRINK_SHARE ** this.#failures);
    const batch: Entry[] = [];
    let names = 0;
    for (const entry of ready) {
      if (entry.task.send !== ready[0]?.task.send) continue;
      names += entry.task.names.length;
      if (batch.length > 0 && names > maxNames) break;
      batch.push(entry);
    }
    return batch;
  }

  async #send(request: Request): Promise<void> {
    const tasks = request.entries.map(({ task }) => task);
    const [first] = tasks as [Task];
    const failures = Math.max(this.#failures, ...request.entries.map((entry) => entry.failures));
    const isResent = this.#overdueRequests > 0;
    this.#requests.add(request);
    for (const entry of request.entries) entry.isSent = true;
    const errors = await new Promise<readonly unknown[]>((resolve) => {
      const send = () => resolve(first.send(tasks as never[], failures, isResent));
      if (tasks.length === 1) first.inContext(send);
      else send();
    });

    const wasOverdue = !this.#requests.delete(request);
    if (wasOverdue) this.#overdueRequests--;
    for (const [i, entry] of request.entries.entries()) {
      if (errors[i] !== undefined) {
        if (!wasOverdue) this.#sendAgain(entry);
      } else if (this.#entries.get(entry.task) === entry) this.#entries.delete(entry.task);
    }
    if (errors.includes(undefined)) this.#noteSuccess();
    else if (!wasOverdue) this.#noteFailure(request, errors);
    this.#schedule();
  }

  #markOverdue(request: Request): void {
    this.#requests.delete(request);
    this.#overdueRequests++;
    this.#failures++;
    for (const entry of request.entries) this.#sendAgain(entry);
  }

  #sendAgain(entry: Entry): void {
    this.#window = 1;
    entry.isSent = false;
    entry.failures++;
  }

  #noteSuccess(): void {
    this.#failures = 0;
    this.#window = Math.min(this.#window + 1, MAX_REQUESTS);
    this.#maxNames = Math.min(this.#maxNames * 2, MAX_BATCH_NAMES);
  }

  #noteFailure({ entries, sentAt }: Request, errors: readonly unknown[]): void {
    // Counted from the request: one that waited for its time limit needs no pause after it.
    this.#pausedSince = sentAt;
    if (errors.every(isOutage)) {
      this.#failures++;
      return;
    }
    // The store may accept other requests. Smaller ones find the task or the size that it refuses.
    this.#failures = 1;
    const names = entries.reduce((sum, { task }) => sum + task.names.length, 0);
    this.#maxNames = Math.min(this.#maxNames, Math.ceil(names * SHRINK_SHARE));
    const [only] = entries;
    if (only && entries.length === 1)
      only.retryAt = sentAt + pauseMs(only.failures, only.task.resendAfterMs());
  }
}

/** Whether any other request would have failed, too. */
function isOutage(error: unknown): boolean {
  if (hasCode(error, "refused")) return error.reason !== undefined && error.reason !== "too-large";
  return hasCode(error, "unavailable");
}

/** No pause is longer than a task can wait for its next request. */
function pauseMs(failures: number, resendAfterMs: number): number {
  return failures === 0 ? 0 : Math.min(backOffMs(failures + 1), resendAfterMs);
}
