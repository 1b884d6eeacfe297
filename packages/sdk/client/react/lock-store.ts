import { checkWatchedNames } from "../watch/watch-locks.ts";
import type { WatchedHolder, WatchedWaiter } from "../watch/watched-lock.ts";
import { watcherOf } from "../watch/watcher.ts";
import { type LockRequest, LockRun } from "./lock-run.ts";
import { IDLE, type LockState, WAITING } from "./lock-state.ts";

/** Other tabs and users holding or waiting for the lock. Requires the `locks:read` scope. */
export interface LockOthers {
  /**
   * The lock's holder. Undefined if it's this component or isn't known, so undefined doesn't mean the lock is free. If
   * `isYou` is true, it's the same user in another tab.
   */
  readonly holder: WatchedHolder | undefined;
  /** The first 20 waiters in queue order, excluding this component. */
  readonly waiters: readonly WatchedWaiter[];
}

const NO_OTHERS: LockOthers = { holder: undefined, waiters: [] };

export class LockStore {
  /** Undefined when the hook is disabled. */
  readonly #request: LockRequest | undefined;
  readonly #initialSnapshot: LockState & LockOthers;
  #snapshot: LockState & LockOthers;
  #run: LockRun | undefined;
  /** The watch may still list an ended run briefly. Remember that run so it isn't shown as another holder or waiter. */
  #previousRun: LockRun | undefined;
  #notify: (() => void) | undefined;

  constructor(request: LockRequest | undefined) {
    this.#request = request;
    this.#initialSnapshot = { ...(request ? WAITING : IDLE), ...NO_OTHERS };
    this.#snapshot = this.#initialSnapshot;
  }

  readonly getSnapshot = (): LockState & LockOthers => this.#snapshot;

  readonly subscribe = (notify: () => void): (() => void) => {
    this.#notify = notify;
    const unwatch = this.#watch();
    this.#start();
    return () => {
      const run = this.#run;
      this.#run = undefined;
      this.#notify = undefined;
      unwatch?.();
      void run?.end();
      // Without this reset, a component in a hidden <Activity> would show stale lock state when revealed.
      this.#snapshot = this.#initialSnapshot;
      notify();
    };
  };

  readonly release = async (): Promise<void> => this.#run?.end();

  readonly retry = (): void => {
    if (this.#run && !this.#isActive()) this.#start();
  };

  readonly takeOver = async (): Promise<void> => {
    if (this.#run?.state.status === "held") return;
    // Also join the queue, in case the service denies the takeover.
    this.retry();
    await this.#run?.takeOver();
  };

  #isActive(): boolean {
    const status = this.#run?.state.status;
    return status === "waiting" || status === "offline" || status === "held";
  }

  #start(): void {
    if (!this.#request) return;
    this.#previousRun = this.#run;
    const run: LockRun = new LockRun(this.#request, () => this.#run === run && this.#onRunChange());
    this.#run = run;
    void this.#previousRun?.end();
    run.start();
    this.#publish();
  }

  #watch(): (() => void) | undefined {
    if (!this.#request) return undefined;
    const { locks, name } = this.#request;
    try {
      checkWatchedNames([name]);
    } catch {
      // Don't watch an invalid name, because it would break other components' watches. `LockRun` reports the same error
      // when it tries to acquire the lock.
      return undefined;
    }
    return watcherOf(locks).add([name], () => this.#update());
  }

  #onRunChange(): void {
    const { status } = this.#run?.state ?? {};
    const hasNewStatus = status !== this.#snapshot.status;
    if (hasNewStatus && this.#request) watcherOf(this.#request.locks).refresh();
    // After a loss, call `#update`, which shows the watched state to the `LockRun` so it can tell who took over. For
    // other changes, only publish. The watched state could overwrite the `LockRun`'s queue position with an older one.
    if (status === "lost") this.#update();
    else this.#publish();
  }

  #update(): void {
    const watched = this.#getWatchedLock();
    if (watched) this.#run?.applyWatchedLock(watched);
    this.#publish();
  }

  #getWatchedLock() {
    return this.#request && watcherOf(this.#request.locks).get(this.#request.name);
  }

  #publish(): void {
    const run = this.#run;
    if (!run) return;
    const { holders = [], waiters = [] } = this.#getWatchedLock() ?? {};
    const isOther = (participant: WatchedWaiter) =>
      !run.isOwn(participant) && !this.#previousRun?.isOwn(participant);
    // While this component holds the lock, any other reported holder is stale.
    const holder = run.state.status === "held" ? undefined : holders.find(isOther);
    this.#snapshot = { ...run.state, holder, waiters: waiters.filter(isOther) };
    this.#notify?.();
  }
}
