import { notify } from "../../core/events.ts";

type Listener = (error: Error) => unknown;

/** The subset of Node's EventEmitter that Redlock users need. Edge runtimes don't have EventEmitter. */
export class ErrorEmitter<Event extends string> {
  /** Alias for `on`. */
  readonly addListener: this["on"] = this.on;
  /** Alias for `off`. */
  readonly removeListener: this["off"] = this.off;
  #registrations: { readonly event: Event; readonly listener: Listener; readonly once: boolean }[] = [];

  /** Adds a listener for server errors. The listener can be async; its own errors are ignored. */
  on(event: Event, listener: Listener): this {
    this.#registrations.push({ event, listener, once: false });
    return this;
  }

  /** Like `on`, but only for the next error. */
  once(event: Event, listener: Listener): this {
    this.#registrations.push({ event, listener, once: true });
    return this;
  }

  /** Removes a listener from the event. */
  off(event: Event, listener: Listener): this {
    // As in Node, remove the most recent registration of a duplicate listener.
    const removedRegistration = this.#registrationsFor(event)
      .reverse()
      .find((registration) => registration.listener === listener);
    this.#registrations = this.#registrations.filter((registration) => registration !== removedRegistration);
    return this;
  }

  /** Removes all listeners, or only those for the given event. */
  removeAllListeners(event?: Event): this {
    this.#registrations = this.#registrations.filter(
      (registration) => event !== undefined && registration.event !== event,
    );
    return this;
  }

  /** Returns how many listeners the event has. */
  listenerCount(event: Event): number {
    return this.#registrationsFor(event).length;
  }

  /**
   * Calls the event's listeners.
   *
   * @returns whether there were any listeners.
   */
  emit(event: Event, error: Error): boolean {
    const matchingRegistrations = this.#registrationsFor(event);
    this.#registrations = this.#registrations.filter(
      (registration) => !(registration.once && matchingRegistrations.includes(registration)),
    );
    for (const { listener } of matchingRegistrations) notify(listener, error);
    return matchingRegistrations.length > 0;
  }

  #registrationsFor(event: Event) {
    return this.#registrations.filter((registration) => registration.event === event);
  }
}
