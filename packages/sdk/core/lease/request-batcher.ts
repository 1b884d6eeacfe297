import { backgroundTimer, type Clock } from "../clock.ts";
import { hasCode } from "../errors.ts";
import type { InContext } from "../request-scope.ts";
import { backOffMs } from "../store/retry.ts";

/** A background request that renews a lease or cleans up after a failed call. */
export interface Task {
  readonly names: readonly string[];
  readonly inContext: InContext;
  /** Milliseconds until the task expires. */
  leftMs(): number;
  /** Called when `leftMs` runs out. */
  expire(): void;
  /**
   * Urgent tasks resume at full speed after an outage. Others ramp up slowly to avoid overloading a recovering store.
   */
  readonly isUrgent: boolean;
  /** How long the lane waits for a response before sending another request. */
  resendAfterMs(): number;
  /**
   * Sends one request for a batch of tasks with the same `send`. Never rejects. Returns an error for each task that
   * needs a retry, and `undefined` for the rest.
   *
   * @param isResent - Whether an overdue request is still in flight.
   */
  readonly send: (
    tasks: readonly never[],
    failures: Failures,
    isResent?: boolean,
  ) => Promise<readonly unknown[]>;
}

/**
 * The highest consecutive-failure count, whether it belongs to the lane or to one of the batch's tasks. This is
 * normally a number, but a custom scheduler may pass the object form that an earlier version used.
 */
export type Failures = number | { readonly failures: number; readonly isResent: boolean };

/** Per-task state. Times use the monotonic clock. */
interface Entry {
  readonly task: Task;
  /** Consecutive failures. */
  failures: number;
  /** The earliest time to retry. Set if the store rejected only this task. */
  retryAt: number;
  isSent: boolean;
}

interface Request {
  readonly entries: readonly Entry[];
  readonly sentAt: number;
}

export const MAX_BATCH_NAMES = 100;
/** After a failure, batches shrink to this fraction, in case the batch's size or one of its locks was the cause. */
const SHRINK_FACTOR = 1 / 10;
/** Maximum concurrent requests while the store is responding. After a failure, the limit is one. */
const MAX_REQUESTS = 8;

/**
 * Sends one slot's background tasks in bounded batches, most urgent first. Each task is retried with backoff until it
 * expires, following the rules in `store/retry.ts`. While the store is unresponsive, the lane sends one request at a
 * time, regardless of the number of tasks.
 *
 * When a request is overdue, the lane resends its tasks in a new request without canceling the original. The original
 * may be lost or just slow, and there's no way to tell until one of the two requests gets a response.
 */
export class Lane {
  readonly #clock: Clock;
  readonly #shared: InContext;
  readonly #onEmpty: () => void;
  readonly #entries = new Map<Task, Entry>();
  /** In-flight requests that aren't overdue. */
  readonly #requests = new Set<Request>();
  #overdueRequests = 0;
  #failures = 0;
  /** Concurrency limit for non-urgent tasks. Drops to one after a failure and grows by one per success. */
  #window = MAX_REQUESTS;
  /** Batch size limit, adjusted to what the store accepts. */
  #maxNames = MAX_BATCH_NAMES;
  /**
   * When the current backoff began. A timer alone isn't enough, because Workers drop timers when the request that set
   * them ends.
   */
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

  resume(): void {
    if (this.#failures === 0) return;
    this.#failures = 0;
    this.#schedule();
  }

  /** Defers `#run` so that tasks added together share a request. */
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

    const resumesAt = this.#pausedSince + retryDelayMs(this.#failures, resendAfterMs);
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

  #nextRunAt(resumesAt: number, resendAfterMs: number): number {
    let at = Number.POSITIVE_INFINITY;
    for (const { sentAt } of this.#requests) at = Math.min(at, sentAt + resendAfterMs);
    if (!this.#hasRoom()) return at;
    for (const { isSent, retryAt } of this.#entries.values())
      if (!isSent) at = Math.min(at, Math.max(retryAt, resumesAt));
    return at;
  }

  #nextBatch(now: number): Entry[] {
    const ready = [...this.#entries.values()]
      .filter(({ isSent, retryAt }) => !isSent && retryAt <= now)
      .map((entry) => ({ entry, leftMs: entry.task.leftMs() }))
      // Previously failed tasks go last so they don't block the rest.
      .sort((a, b) => a.entry.failures - b.entry.failures || a.leftMs - b.leftMs)
      .map(({ entry }) => entry);
    const maxNames = Math.min(this.#maxNames, MAX_BATCH_NAMES * SHRINK_FACTOR ** this.#failures);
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
        if (!wasOverdue) this.#requeue(entry);
      } else if (this.#entries.get(entry.task) === entry) this.#entries.delete(entry.task);
    }
    if (errors.includes(undefined)) this.#recordSuccess();
    else if (!wasOverdue) this.#recordFailure(request, errors);
    this.#schedule();
  }

  #markOverdue(request: Request): void {
    this.#requests.delete(request);
    this.#overdueRequests++;
    this.#failures++;
    for (const entry of request.entries) this.#requeue(entry);
  }

  #requeue(entry: Entry): void {
    this.#window = 1;
    entry.isSent = false;
    entry.failures++;
  }

  #recordSuccess(): void {
    this.#failures = 0;
    this.#window = Math.min(this.#window + 1, MAX_REQUESTS);
    this.#maxNames = Math.min(this.#maxNames * 2, MAX_BATCH_NAMES);
  }

  #recordFailure({ entries, sentAt }: Request, errors: readonly unknown[]): void {
    // Measure backoff from the send time, so a request that timed out isn't followed by another delay.
    this.#pausedSince = sentAt;
    if (errors.every(isOutage)) {
      this.#failures++;
      return;
    }
    // This isn't an outage, so other requests may succeed. The store may have rejected one task or the batch's size, so
    // send smaller batches to isolate the cause.
    this.#failures = 1;
    const names = entries.reduce((sum, { task }) => sum + task.names.length, 0);
    this.#maxNames = Math.min(this.#maxNames, Math.ceil(names * SHRINK_FACTOR));
    const [only] = entries;
    if (only && entries.length === 1)
      only.retryAt = sentAt + retryDelayMs(only.failures, only.task.resendAfterMs());
  }
}

/** Whether the error affects the whole store, so a request with different tasks would have failed too. */
function isOutage(error: unknown): boolean {
  if (hasCode(error, "refused")) return error.reason !== undefined && error.reason !== "too-large";
  return hasCode(error, "unavailable");
}

/** The delay is capped at `resendAfterMs`, because a task can't wait longer between requests. */
function retryDelayMs(failures: number, resendAfterMs: number): number {
  return failures === 0 ? 0 : Math.min(backOffMs(failures + 1), resendAfterMs);
}
