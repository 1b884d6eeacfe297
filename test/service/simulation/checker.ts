import { HoldfastError, type Lease, LockLostError } from "../../../packages/sdk/core/index.ts";
import type { OnceRun } from "../../../packages/sdk/cron/index.ts";

const EXPECTED_CODES = ["unavailable", "timeout", "lost"];

export type LeaseView = Pick<Lease, "name" | "names" | "mode" | "fence" | "signal" | "remainingMs">;

const isTrusted = (lease: LeaseView) => lease.remainingMs() > 0 && !lease.signal.aborted;

/** Checks the guarantees using only what callers can see. */
export class Checker {
  readonly violations: string[] = [];
  grantCount = 0;
  /** Whether a quorum node has lost its data, which can cost a lease its majority. */
  hasLostData = false;
  readonly #startedAt = Date.now();
  readonly #holders = new Set<LeaseView>();
  readonly #grants: Pick<Lease, "names" | "mode" | "fence">[] = [];
  readonly #startedTasks = new Set<string>();
  readonly #resultByTask = new Map<string, unknown>();

  fail(text: string): void {
    this.violations.push(`${text} at ${Date.now() - this.#startedAt} ms`);
  }

  /** Counts the lease as held until the result is disposed. */
  hold(lease: LeaseView, permits?: number): Disposable {
    this.checkGrant(lease, permits);
    this.#holders.add(lease);
    return {
      [Symbol.dispose]: () => {
        this.#holders.delete(lease);
        const { reason } = lease.signal;
        // Nobody steals, so this shows a possible overlap even if no rival came along.
        if (reason instanceof LockLostError && reason.reason === "taken" && !this.hasLostData)
          this.fail(`a live lease was deleted: ${lease.name} (${lease.fence})`);
      },
    };
  }

  /** Checks a new or converted lease against the other holders and all earlier tokens. */
  checkGrant(lease: LeaseView, permits: number = Number.POSITIVE_INFINITY): void {
    this.grantCount++;
    const { names, mode, fence } = lease;
    const sharesLock = (other: Pick<Lease, "names">) => other.names.some((name) => names.includes(name));
    const conflicts = (other: Pick<Lease, "mode">) => mode === "exclusive" || other.mode === "exclusive";
    const others = [...this.#holders].filter(
      (other) => other !== lease && sharesLock(other) && isTrusted(other),
    );
    if (others.length >= permits || others.some(conflicts))
      this.fail(`too many holders: ${names} (${[...others, lease].map((holder) => holder.fence)})`);
    // Shared holders can receive their replies in any order.
    if (this.#grants.some((earlier) => sharesLock(earlier) && conflicts(earlier) && earlier.fence >= fence))
      this.fail(`the token didn't increase: ${names} (${fence})`);
    this.#grants.push({ names, mode, fence });
  }

  checkRun(task: string, { interrupted }: OnceRun): void {
    if (this.#resultByTask.has(task)) this.fail(`work ran after its recorded success: ${task}`);
    if (this.#startedTasks.has(task) && !interrupted) this.fail(`work was repeated silently: ${task}`);
    this.#startedTasks.add(task);
  }

  checkRecordedResult(task: string, result: unknown): void {
    if (!this.#startedTasks.has(task)) this.fail(`work succeeded without running: ${task}`);
    if ((this.#resultByTask.get(task) ?? result) !== result) this.fail(`the result changed: ${task}`);
    this.#resultByTask.set(task, result);
  }

  checkError(error: unknown): void {
    // `await using` combines the errors if both the work and the release fail.
    const causes = error instanceof SuppressedError ? [error.error, error.suppressed] : [error];
    for (const cause of causes)
      if (!(cause instanceof HoldfastError && EXPECTED_CODES.includes(cause.code)))
        this.fail(`no fault explains an error: ${cause}`);
  }
}
