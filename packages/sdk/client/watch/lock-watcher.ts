import { sleep } from "../../core/clock.ts";
import { HoldfastError } from "../../core/errors.ts";
import type { Locks } from "../../core/index.ts";
import { mayBeTemporary } from "../../core/store/retry.ts";
import { toHoldfastError } from "../transport/error-responses.ts";
import { createLockStateSource, type LockStateSource } from "./lock-state-source.ts";
import { toWatchedLock, unknownLock, type WatchedLock, type WireLockState } from "./watched-lock.ts";

/** Debounce delay, so components that mount together or scroll into view share one new stream. */
const DEBOUNCE_MS = 50;
/** Initial polling interval without a stream. Doubles while nothing changes. */
const MIN_POLL_INTERVAL_MS = 1000;
export const MAX_POLL_INTERVAL_MS = 30_000;

/** Refresh on these events so the user doesn't see stale state. */
const REFRESH_EVENTS = ["online", "visibilitychange", "pageshow"];

interface WatchSubscription {
  readonly names: readonly string[];
  readonly onChange: () => void;
}

export class LockWatcher {
  readonly #lockStateSource: LockStateSource;
  readonly #subscriptions = new Set<WatchSubscription>();
  readonly #lockStates = new Map<string, WatchedLock>();
  #names: readonly string[] = [];
  #watchLoopController: AbortController | undefined;
  #isStreaming = false;
  #pollIntervalMs = MIN_POLL_INTERVAL_MS;

  constructor(lockStateSource: LockStateSource) {
    this.#lockStateSource = lockStateSource;
    lockStateSource.onClose(() => this.#restart());
  }

  /** Returns the same object until the state changes, or `undefined` before the first response. */
  get(name: string): WatchedLock | undefined {
    return this.#lockStates.get(name);
  }

  /** Returns an unsubscribe function. */
  add(names: readonly string[], onChange: () => void): () => void {
    const subscription = { names, onChange };
    this.#subscriptions.add(subscription);
    this.#updateNames();
    return () => {
      this.#subscriptions.delete(subscription);
      this.#updateNames();
    };
  }

  /** Polls now, unless a stream is already reporting changes. */
  readonly refresh = (): void => {
    if (!this.#isStreaming) this.#restart();
  };

  #updateNames(): void {
    const names = new Set([...this.#subscriptions].flatMap(({ names }) => names));
    if (names.size === this.#names.length && this.#names.every((name) => names.has(name))) return;
    this.#names = [...names];
    const method = names.size > 0 ? "addEventListener" : "removeEventListener";
    if (typeof document === "object")
      for (const type of REFRESH_EVENTS) globalThis[method](type, this.refresh);
    this.#restart();
  }

  #restart(): void {
    this.#watchLoopController?.abort();
    this.#watchLoopController = new AbortController();
    this.#isStreaming = false;
    this.#pollIntervalMs = MIN_POLL_INTERVAL_MS;
    if (this.#names.length === 0) this.#lockStates.clear();
    else if (this.#lockStateSource.isClosed()) this.#resetStates();
    // `#runWatchLoop` only rejects on abort.
    else this.#runWatchLoop(this.#names, this.#watchLoopController.signal).catch(() => {});
  }

  /**
   * Resets every state to `unknown` after the client closes, so the page's next user can't see the last user's data.
   */
  #resetStates(): void {
    for (const name of [...this.#lockStates.keys(), ...this.#names]) this.#setState(unknownLock(name));
  }

  async #runWatchLoop(names: readonly string[], signal: AbortSignal): Promise<void> {
    const { clock } = this.#lockStateSource;
    await sleep(clock, DEBOUNCE_MS, signal);
    // Drop unwatched states, which would go stale.
    for (const name of this.#lockStates.keys()) if (!names.includes(name)) this.#lockStates.delete(name);
    for (;;) {
      const didStreamOpen = await this.#readStream(names, signal);
      const error = didStreamOpen ? undefined : await this.#pollStates(names, signal);
      // Retrying can't fix a missing scope.
      if (error && !mayBeTemporary(error)) return;
      this.#pollIntervalMs = Math.min(this.#pollIntervalMs * 2, MAX_POLL_INTERVAL_MS);
      await sleep(clock, didStreamOpen ? MIN_POLL_INTERVAL_MS : this.#pollIntervalMs, signal);
    }
  }

  /** Returns whether a stream opened. */
  async #readStream(names: readonly string[], signal: AbortSignal): Promise<boolean> {
    const receivedNames = new Set<string>();
    const onState = (lockState: WireLockState) => {
      receivedNames.add(lockState.name);
      this.#setState(toWatchedLock(lockState));
    };
    const onOpen = () => {
      this.#isStreaming = true;
      this.#markUnauthorized(names, receivedNames);
    };
    await this.#lockStateSource.follow?.(names, { onState, onOpen }, signal);
    signal.throwIfAborted();
    const didStreamOpen = this.#isStreaming;
    this.#isStreaming = false;
    return didStreamOpen;
  }

  async #pollStates(names: readonly string[], signal: AbortSignal): Promise<HoldfastError | undefined> {
    try {
      const lockStates = await this.#lockStateSource.read(names, signal);
      signal.throwIfAborted();
      for (const lockState of lockStates) this.#setState(toWatchedLock(lockState));
      this.#markUnauthorized(names, new Set(lockStates.map(({ name }) => name)));
      return undefined;
    } catch (caughtError) {
      signal.throwIfAborted();
      const error = toHoldfastError(caughtError);
      for (const name of names) this.#setState(unknownLock(name, error));
      return error;
    }
  }

  #markUnauthorized(names: readonly string[], receivedNames: ReadonlySet<string>): void {
    const deniedNames = names.filter((name) => !receivedNames.has(name));
    const hasNewDenial = deniedNames.some(
      (name) => this.#lockStates.get(name)?.error?.code !== "unauthorized",
    );
    for (const name of deniedNames) {
      const text = `the token can't access ${JSON.stringify(name)}: check its allowed prefixes and names.`;
      this.#setState(unknownLock(name, new HoldfastError("unauthorized", text)));
    }
    // Try a fresh token, which may grant access that this token lacks, such as to a newly created document.
    if (hasNewDenial)
      void this.#lockStateSource.replaceToken().then((hasNewToken) => hasNewToken && this.#restart());
  }

  #setState(lockState: WatchedLock): void {
    const previousLockState = this.#lockStates.get(lockState.name);
    if (previousLockState && serialize(previousLockState) === serialize(lockState)) return;
    this.#lockStates.set(lockState.name, lockState);
    this.#pollIntervalMs = MIN_POLL_INTERVAL_MS;
    for (const { names, onChange } of [...this.#subscriptions])
      if (names.includes(lockState.name)) onChange();
  }
}

const serialize = ({ error, ...lockState }: WatchedLock) => JSON.stringify([lockState, error?.code]);

const watchers = /* @__PURE__ */ new WeakMap<Locks, LockWatcher>();

export function watcherOf(locks: Locks): LockWatcher {
  const watcher = watchers.get(locks) ?? new LockWatcher(createLockStateSource(locks));
  watchers.set(locks, watcher);
  return watcher;
}
