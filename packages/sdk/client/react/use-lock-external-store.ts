import { watcherOf } from "../watch/lock-watcher.ts";
import { checkWatchedNames } from "../watch/watch-locks.ts";
import type { WatchedHolder, WatchedWaiter } from "../watch/watched-lock.ts";
import { type LockRequest, LockSession } from "./lock-session.ts";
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

const NO_OTHER_PARTICIPANTS: LockOthers = { holder: undefined, waiters: [] };

export class UseLockStore {
  /** Undefined when the hook is disabled. */
  readonly #lockRequest: LockRequest | undefined;
  readonly #initialSnapshot: LockState & LockOthers;
  #snapshot: LockState & LockOthers;
  #session: LockSession | undefined;
  /** The watch may still list an ended run briefly. Remember that run so it isn't shown as another holder or waiter. */
  #previousSession: LockSession | undefined;
  #notifyReact: (() => void) | undefined;

  constructor(request: LockRequest | undefined) {
    this.#lockRequest = request;
    this.#initialSnapshot = { ...(request ? WAITING : IDLE), ...NO_OTHER_PARTICIPANTS };
    this.#snapshot = this.#initialSnapshot;
  }

  readonly getSnapshot = (): LockState & LockOthers => this.#snapshot;

  readonly subscribe = (notify: () => void): (() => void) => {
    this.#notifyReact = notify;
    const unwatch = this.#watchLock();
    this.#startSession();
    return () => {
      const session = this.#session;
      this.#session = undefined;
      this.#notifyReact = undefined;
      unwatch?.();
      void session?.end();
      // Without this reset, a component in a hidden <Activity> would show stale lock state when revealed.
      this.#snapshot = this.#initialSnapshot;
      notify();
    };
  };

  readonly release = async (): Promise<void> => this.#session?.end();

  readonly retry = (): void => {
    if (this.#session && !this.#isActive()) this.#startSession();
  };

  readonly takeOver = async (): Promise<void> => {
    if (this.#session?.state.status === "held") return;
    // Also join the queue, in case the service denies the takeover.
    this.retry();
    await this.#session?.takeOver();
  };

  #isActive(): boolean {
    const status = this.#session?.state.status;
    return status === "waiting" || status === "offline" || status === "held";
  }

  #startSession(): void {
    if (!this.#lockRequest) return;
    this.#previousSession = this.#session;
    const session: LockSession = new LockSession(
      this.#lockRequest,
      () => this.#session === session && this.#onSessionChange(),
    );
    this.#session = session;
    void this.#previousSession?.end();
    session.start();
    this.#publishSnapshot();
  }

  #watchLock(): (() => void) | undefined {
    if (!this.#lockRequest) return undefined;
    const { locks, name } = this.#lockRequest;
    try {
      checkWatchedNames([name]);
    } catch {
      // Don't watch an invalid name, because it would break other components' watches. `LockSession` reports the same
      // error when it tries to acquire the lock.
      return undefined;
    }
    return watcherOf(locks).add([name], () => this.#applyWatchedState());
  }

  #onSessionChange(): void {
    const { status } = this.#session?.state ?? {};
    const hasNewStatus = status !== this.#snapshot.status;
    if (hasNewStatus && this.#lockRequest) watcherOf(this.#lockRequest.locks).refresh();
    // After a loss, call `#applyWatchedState`, which shows the watched state to the `LockSession` so it can tell who
    // took over. For other changes, only publish. The watched state could overwrite the `LockSession`'s queue position
    // with an older one.
    if (status === "lost") this.#applyWatchedState();
    else this.#publishSnapshot();
  }

  #applyWatchedState(): void {
    const watchedLock = this.#getWatchedLock();
    if (watchedLock) this.#session?.applyWatchedLock(watchedLock);
    this.#publishSnapshot();
  }

  #getWatchedLock() {
    return this.#lockRequest && watcherOf(this.#lockRequest.locks).get(this.#lockRequest.name);
  }

  #publishSnapshot(): void {
    const session = this.#session;
    if (!session) return;
    const { holders = [], waiters = [] } = this.#getWatchedLock() ?? {};
    const isOtherParticipant = (participant: WatchedWaiter) =>
      !session.isOwn(participant) && !this.#previousSession?.isOwn(participant);
    // While this component holds the lock, any other reported holder is stale.
    const holder = session.state.status === "held" ? undefined : holders.find(isOtherParticipant);
    this.#snapshot = { ...session.state, holder, waiters: waiters.filter(isOtherParticipant) };
    this.#notifyReact?.();
  }
}
