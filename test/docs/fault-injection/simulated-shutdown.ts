/** Simulates process shutdown for a recipe. */
export class Shutdown {
  /** The calls that a closing server waits for. */
  readonly calls: Promise<unknown>[] = [];
  readonly #listeners = new Map<string, () => void>();
  readonly #exited = Promise.withResolvers<void>();

  readonly drained = () => Promise.allSettled(this.calls);
  readonly once = (signal: string, listener: () => void) => this.#listeners.set(signal, listener);
  readonly exit = () => this.#exited.resolve();

  terminate(): Promise<void> {
    (this.#listeners.get("SIGTERM") ?? this.exit)();
    return this.#exited.promise;
  }
}
