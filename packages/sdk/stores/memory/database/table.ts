/** A value that is deleted after a time, like a Redis key with a TTL. */
export interface Expiring {
  /** The last millisecond in which it exists. */
  readonly keptUntil: number;
}

/** Values that expire, as they are at one time. A command changes a value in place, and sets only a new one. */
export interface Table<Value extends Expiring> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
  delete(key: string): void;
  /** A page of keys, as with SCAN: `count` is a hint, and the cursor "0" is both the first and the last. */
  scan(cursor: string, count: number): KeyPage;
}

export interface KeyPage {
  /** In alphabetical order. */
  readonly keys: readonly string[];
  readonly cursor: string;
}

/** How many values each write looks at, so that those that nobody reads again do not stay forever. */
const SWEPT_PER_WRITE = 2;

/** A table in memory. It sets no timer, so it keeps no process alive. */
export class MapTable<Value extends Expiring> implements Table<Value> {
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

  /** All keys, in one page. */
  scan(): KeyPage {
    return {
      keys: [...this.#values.keys()].filter((key) => this.get(key) !== undefined).sort(),
      cursor: "0",
    };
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
