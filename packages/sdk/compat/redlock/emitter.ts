import { notify } from "../../core/events.ts";

type Listener = (error: Error) => unknown;

/** The part of Node's EventEmitter that users of Redlock need. Edge runtimes have no EventEmitter. */
export class ErrorEmitter<Event extends string> {
  /** Another name for `on`. */
  readonly addListener: this["on"] = this.on;
  /** Another name for `off`. */
  readonly removeListener: this["off"] = this.off;
  #entries: { readonly event: Event; readonly listener: Listener; readonly once: boolean }[] = [];

  /** Calls the listener with each error of a server. It may be async; its own errors are ignored. */
  on(event: Event, listener: Listener): this {
    this.#entries.push({ event, listener, once: false });
    return this;
  }

  /** Same as `on`, for the next error only. */
  once(event: Event, listener: Listener): this {
    this.#entries.push({ event, listener, once: true });
    return this;
  }

  /** Removes a listener that was added for the event. */
  off(event: Event, listener: Listener): this {
    // Like Node, it removes the newest if the listener was added several times.
    const removed = this.#of(event)
      .reverse()
      .find((entry) => entry.listener === listener);
    this.#entries = this.#entries.filter((entry) => entry !== removed);
    return this;
  }

  /** Removes the listeners of one event, or of all events. */
  removeAllListeners(event?: Event): this {
    this.#entries = this.#entries.filter((entry) => event !== undefined && entry.event !== event);
    return this;
  }

  /** Returns how many listeners the event has. */
  listenerCount(event: Event): number {
    return this.#of(event).length;
  }

  /**
   * Calls the listeners of the event.
   *
   * @returns whether there are listeners.
   */
  emit(event: Event, error: Error): boolean {
    const called = this.#of(event);
    this.#entries = this.#entries.filter((entry) => !(entry.once && called.includes(entry)));
    for (const { listener } of called) notify(listener, error);
    return called.length > 0;
  }

  #of(event: Event) {
    return this.#entries.filter((entry) => entry.event === event);
  }
}
