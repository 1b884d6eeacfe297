/** A value that expires, like a Redis key with a TTL. */
export interface ExpiringValue {
  /** The last millisecond in which it exists. */
  readonly keptUntil: number;
}

/** Expiring values, viewed at a fixed time. Commands mutate values in place and only call `set` for new ones. */
export interface Table<Value extends ExpiringValue> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
  delete(key: string): void;
  /** Returns a page of keys, like SCAN: `count` is a hint, and iteration starts and ends with cursor "0". */
  scan(cursor: string, count: number): KeyPage;
}

export interface KeyPage {
  /** In alphabetical order. */
  readonly keys: readonly string[];
  readonly cursor: string;
}

/** Each write checks this many values for expiration. Otherwise, values that are never read would stay forever. */
const EXPIRY_CHECKS_PER_WRITE = 2;

/** The table doesn't use timers, so it won't keep the process alive. */
export class MapTable<Value extends ExpiringValue> implements Table<Value> {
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
    for (let i = 0; i < EXPIRY_CHECKS_PER_WRITE; i++) this.#sweepOldest();
    this.#values.set(key, value);
  }

  delete(key: string): void {
    this.#values.delete(key);
  }

  scan(): KeyPage {
    return {
      keys: [...this.#values.keys()].filter((key) => this.get(key) !== undefined).sort(),
      cursor: "0",
    };
  }

  #sweepOldest(): void {
    const [key] = this.#values.keys();
    if (key === undefined) return;
    const value = this.get(key);
    this.#values.delete(key);
    if (value) this.#values.set(key, value);
  }
}
