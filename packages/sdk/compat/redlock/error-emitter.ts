import { notify } from "../../core/events.ts";

type Listener = (error: Error) => unknown;

/** The subset of Node's EventEmitter that Redlock users need. Edge runtimes don't have EventEmitter. */
export class ErrorEmitter<Event extends string> {
  /** Alias for `on`. */
  readonly addListener: this["on"] = this.on;
  /** Alias for `off`. */
  readonly removeListener: this["off"] = this.off;
  #listenerEntries: { readonly event: Event; readonly listener: Listener; readonly once: boolean }[] = [];

  /** Adds a listener for server errors. The listener can be async; its own errors are ignored. */
  on(event: Event, listener: Listener): this {
    this.#listenerEntries.push({ event, listener, once: false });
    return this;
  }

  /** Like `on`, but only for the next error. */
  once(event: Event, listener: Listener): this {
    this.#listenerEntries.push({ event, listener, once: true });
    return this;
  }

  /** Removes a listener from the event. */
  off(event: Event, listener: Listener): this {
    // As in Node, remove the most recent registration of a duplicate listener.
    const removedEntry = this.#entriesFor(event)
      .reverse()
      .find((entry) => entry.listener === listener);
    this.#listenerEntries = this.#listenerEntries.filter((entry) => entry !== removedEntry);
    return this;
  }

  /** Removes all listeners, or only those for the given event. */
  removeAllListeners(event?: Event): this {
    this.#listenerEntries = this.#listenerEntries.filter(
      (entry) => event !== undefined && entry.event !== event,
    );
    return this;
  }

  /** Returns how many listeners the event has. */
  listenerCount(event: Event): number {
    return this.#entriesFor(event).length;
  }

  /**
   * Calls the event's listeners.
   *
   * @returns whether there were any listeners.
   */
  emit(event: Event, error: Error): boolean {
    const matchingEntries = this.#entriesFor(event);
    this.#listenerEntries = this.#listenerEntries.filter(
      (entry) => !(entry.once && matchingEntries.includes(entry)),
    );
    for (const { listener } of matchingEntries) notify(listener, error);
    return matchingEntries.length > 0;
  }

  #entriesFor(event: Event) {
    return this.#listenerEntries.filter((entry) => entry.event === event);
  }
}
