import { checkWatchedNames } from "../watch/watch-locks.ts";
import type { WatchedHolder, WatchedWaiter } from "../watch/watched-lock.ts";
import { watcherOf } from "../watch/watcher.ts";
import { type LockRequest, LockRun } from "./lock-run.ts";
import { IDLE, type LockState, WAITING } from "./lock-state.ts";

/** The other tabs and users at a lock. They are known only if the token has the scope `locks:read`. */
export interface LockOthers {
  /**
   * Who holds the lock, unless that is this component. With `isYou`, it is another tab of the same user. It is also
   * missing while the holder is unknown, so its absence does not mean that the lock is free.
   */
  readonly holder: WatchedHolder | undefined;
  /** The first 20 who wait for the lock, in their order, without this component. */
  readonly waiters: readonly WatchedWaiter[];
}

const NOBODY: LockOthers = { holder: undefined, waiters: [] };

/** The lock of one component, as a store for `useSyncExternalStore`. It waits and holds for as long as it is subscribed. */
export class LockStore {
  /** Without a request, the hook is not enabled. */
  readonly #request: LockRequest | undefined;
  readonly #initial: LockState & LockOthers;
  #snapshot: LockState & LockOthers;
  #run: LockRun | undefined;
  /** The watch may still show it for a moment after it has ended. */
  #previousRun: LockRun | undefined;
  #notify: (() => void) | undefined;

  constructor(request: LockRequest | undefined) {
    this.#request = request;
    this.#initial = { ...(request ? WAITING : IDLE), ...NOBODY };
    this.#snapshot = this.#initial;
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
      // A hidden <Activity> keeps what it has rendered, and would show that again.
      this.#snapshot = this.#initial;
      notify();
    };
  };

  readonly release = async (): Promise<void> => this.#run?.end();

  readonly retry = (): void => {
    if (this.#run && !this.#isActive()) this.#start();
  };

  readonly takeOver = async (): Promise<void> => {
    if (this.#run?.state.status === "held") return;
    // It joins the queue as well, and stays there if the service refuses.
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
      // The run fails with the same error. The name must not stop the watches of other components.
      return undefined;
    }
    return watcherOf(locks).add([name], () => this.#update());
  }

  #onRunChange(): void {
    const { status } = this.#run?.state ?? {};
    const hasNewStatus = status !== this.#snapshot.status;
    if (hasNewStatus && this.#request) watcherOf(this.#request.locks).refresh();
    // What the watch knows about the queue may be older than what the run has just learned.
    if (status === "lost") this.#update();
    else this.#publish();
  }

  #update(): void {
    const watched = this.#watched();
    if (watched) this.#run?.see(watched);
    this.#publish();
  }

  #watched() {
    return this.#request && watcherOf(this.#request.locks).get(this.#request.name);
  }

  #publish(): void {
    const run = this.#run;
    if (!run) return;
    const { holders = [], waiters = [] } = this.#watched() ?? {};
    const isOther = (person: WatchedWaiter) => !run.isOwn(person) && !this.#previousRun?.isOwn(person);
    // While this component holds the lock, any other holder is outdated.
    const holder = run.state.status === "held" ? undefined : holders.find(isOther);
    this.#snapshot = { ...run.state, holder, waiters: waiters.filter(isOther) };
    this.#notify?.();
  }
}
