/** A value that is deleted after a time, like a Redis key with a TTL. */
export interface Expiring {
  /** The last millisecond in which it exists. */
  readonly keptUntil: number;
}

/** How many values each write looks at, so that those that nobody reads again do not stay forever. */
const SWEPT_PER_WRITE = 2;

/** A map of values that expire, as it is at one time. It sets no timer, so it keeps no process alive. */
export class Table<Value extends Expiring> {
  readonly #values: Map<string, Value>;
  readonly #now: number;

  constructor(values: Map<string, Value>, now: number) {
    this.#values = values;
    this.#now = now;
  }

  get(key: string): Value | undefined {
    const value = this.#values.get(key);
    if (value === undefined || value.keptUntil >= this.#now) return value;
    this.#values.delete(key);
    return undefined;
  }

  set(key: string, value: Value): void {
    for (let i = 0; i < SWEPT_PER_WRITE; i++) this.#sweepOldest();
    this.#values.set(key, value);
  }

  delete(key: string): void {
    this.#values.delete(key);
  }

  /** The keys of the values that exist, in alphabetical order. */
  keys(): string[] {
    return [...this.#values.keys()].filter((key) => this.get(key) !== undefined).sort();
  }

  /** Deletes the first value if it has expired, and otherwise moves it to the end. */
  #sweepOldest(): void {
    const [key] = this.#values.keys();
    if (key === undefined) return;
    const value = this.get(key);
    this.#values.delete(key);
    if (value) this.#values.set(key, value);
  }
}
