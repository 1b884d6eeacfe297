/** How a recipe's process ends. */
export class Shutdown {
  /** What a server waits for when it closes. */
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
