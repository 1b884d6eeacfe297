/** A value that is deleted after a time, like a Redis key with a TTL. */
export interface Expiring {
  /** The last millisecond in which it exists. */
  keptUntil: number;
}

/** A map whose values expire. It sets no timer, so it keeps no process alive. */
export class ExpiringMap<Value extends Expiring> {
  readonly #values = new Map<string, Value>();
  #sweepAtSize = 0;

  get(key: string, now: number): Value | undefined {
    const value = this.#values.get(key);
    if (value === undefined || value.keptUntil >= now) return value;
    this.#values.delete(key);
    return undefined;
  }

  set(key: string, value: Value, now: number): void {
    // Values that nobody reads again would stay forever.
    if (this.#values.size >= this.#sweepAtSize) this.#sweepAtSize = 2 * this.keys(now).length;
    this.#values.set(key, value);
  }

  delete(key: string): void {
    this.#values.delete(key);
  }

  /** Returns the keys of the values that exist, and deletes the others. */
  keys(now: number): string[] {
    return [...this.#values.keys()].filter((key) => this.get(key, now) !== undefined);
  }
}
