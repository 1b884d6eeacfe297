/** A map that evicts its oldest entries, so callers can't grow it indefinitely. */
export class BoundedMap<K, V> extends Map<K, V> {
  readonly #max: number;

  constructor(max: number) {
    super();
    this.#max = max;
  }

  override set(key: K, value: V): this {
    this.delete(key);
    if (this.size >= this.#max) this.delete(this.keys().next().value as K);
    return super.set(key, value);
  }
}
