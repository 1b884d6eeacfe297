import { completeSignal } from "../../core/abort.ts";
import { sleep } from "../../core/clock.ts";
import { HoldfastError } from "../../core/errors.ts";
import type { Locks } from "../../core/index.ts";
import { mayBeTemporary } from "../../core/store/retry.ts";
import { asError } from "../transport/problems.ts";
import { type Source, sourceOf } from "./source.ts";
import { type People, unknownLock, type WatchedLock, watchedLock } from "./watched-lock.ts";

/** Components that mount together, and rows of a list that is scrolled, share one new stream. */
const GATHER_MS = 50;
/** Without a stream, the pause between two reads begins with this, and doubles while nothing changes. */
const MIN_PAUSE_MS = 1000;
export const MAX_PAUSE_MS = 30_000;

/** After these events, a pause would show something outdated to somebody who looks. */
const WAKING_EVENTS = ["online", "visibilitychange", "pageshow"];

interface Watch {
  readonly names: readonly string[];
  readonly onChange: () => void;
}

/** Keeps the states of all locks that are watched through one client up to date. */
export class Watcher {
  readonly #source: Source;
  readonly #watches = new Set<Watch>();
  readonly #states = new Map<string, WatchedLock>();
  #names: readonly string[] = [];
  #running: AbortController | undefined;
  #isStreaming = false;
  #pauseMs = MIN_PAUSE_MS;

  constructor(source: Source) {
    this.#source = source;
    source.onClose(() => this.#restart());
  }

  /** The same object for as long as nothing changes. `undefined` until the first answer. */
  get(name: string): WatchedLock | undefined {
    return this.#states.get(name);
  }

  /** Returns a function that ends this watch. */
  add(names: readonly string[], onChange: () => void): () => void {
    const watch = { names, onChange };
    this.#watches.add(watch);
    this.#updateNames();
    return () => {
      this.#watches.delete(watch);
      this.#updateNames();
    };
  }

  /** Reads at once, unless a stream reports changes anyway. */
  readonly refresh = (): void => {
    if (!this.#isStreaming) this.#restart();
  };

  #updateNames(): void {
    const names = new Set([...this.#watches].flatMap(({ names }) => names));
    if (names.size === this.#names.length && this.#names.every((name) => names.has(name))) return;
    this.#names = [...names];
    const listen = names.size > 0 ? "addEventListener" : "removeEventListener";
    if (typeof document === "object")
      for (const type of WAKING_EVENTS) globalThis[listen](type, this.refresh);
    this.#restart();
  }

  #restart(): void {
    this.#running?.abort();
    this.#running = new AbortController();
    completeSignal(this.#running.signal);
    this.#isStreaming = false;
    this.#pauseMs = MIN_PAUSE_MS;
    if (this.#names.length === 0) this.#states.clear();
    else if (this.#source.isClosed()) this.#forget();
    // It rejects only with the abort.
    else this.#run(this.#names, this.#running.signal).catch(() => {});
  }

  /** The next user of the page must not see what the token of a closed client was allowed to read. */
  #forget(): void {
    for (const name of [...this.#states.keys(), ...this.#names]) this.#set(unknownLock(name));
  }

  async #run(names: readonly string[], signal: AbortSignal): Promise<void> {
    const { clock } = this.#source;
    await sleep(clock, GATHER_MS, signal);
    // Nothing keeps the others up to date any more.
    for (const name of this.#states.keys()) if (!names.includes(name)) this.#states.delete(name);
    for (;;) {
      const hadStream = await this.#follow(names, signal);
      const error = hadStream ? undefined : await this.#read(names, signal);
      // Asking again would not give the token a scope that it lacks.
      if (error && !mayBeTemporary(error)) return;
      this.#pauseMs = Math.min(this.#pauseMs * 2, MAX_PAUSE_MS);
      await sleep(clock, hadStream ? MIN_PAUSE_MS : this.#pauseMs, signal);
    }
  }

  /** Returns whether there was a stream. */
  async #follow(names: readonly string[], signal: AbortSignal): Promise<boolean> {
    const answered = new Set<string>();
    const onState = (state: People) => {
      answered.add(state.name);
      this.#set(watchedLock(state));
    };
    const onOpen = () => {
      this.#isStreaming = true;
      this.#refuseOthers(names, answered);
    };
    await this.#source.follow?.(names, { onState, onOpen }, signal);
    signal.throwIfAborted();
    const hadStream = this.#isStreaming;
    this.#isStreaming = false;
    return hadStream;
  }

  /** Returns the error if it fails. */
  async #read(names: readonly string[], signal: AbortSignal): Promise<HoldfastError | undefined> {
    try {
      const states = await this.#source.read(names, signal);
      signal.throwIfAborted();
      for (const state of states) this.#set(watchedLock(state));
      this.#refuseOthers(names, new Set(states.map(({ name }) => name)));
      return undefined;
    } catch (thrown) {
      signal.throwIfAborted();
      const error = asError(thrown);
      for (const name of names) this.#set(unknownLock(name, error));
      return error;
    }
  }

  #refuseOthers(names: readonly string[], answered: ReadonlySet<string>): void {
    const refused = names.filter((name) => !answered.has(name));
    const hasNewRefusal = refused.some((name) => this.#states.get(name)?.error?.code !== "unauthorized");
    for (const name of refused) {
      const text = `the token does not allow the name ${JSON.stringify(name)}: check its prefixes and names.`;
      this.#set(unknownLock(name, new HoldfastError("unauthorized", text)));
    }
    // The next token may allow the name, as for a document that the user has just created.
    if (hasNewRefusal) void this.#source.replaceToken().then((isNew) => isNew && this.#restart());
  }

  #set(state: WatchedLock): void {
    const before = this.#states.get(state.name);
    if (before && toText(before) === toText(state)) return;
    this.#states.set(state.name, state);
    this.#pauseMs = MIN_PAUSE_MS;
    for (const { names, onChange } of [...this.#watches]) if (names.includes(state.name)) onChange();
  }
}

const toText = ({ error, ...state }: WatchedLock) => JSON.stringify([state, error?.code]);

const watchers = /* @__PURE__ */ new WeakMap<Locks, Watcher>();

export function watcherOf(locks: Locks): Watcher {
  const watcher = watchers.get(locks) ?? new Watcher(sourceOf(locks));
  watchers.set(locks, watcher);
  return watcher;
}
