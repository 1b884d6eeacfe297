/** A map that evicts its oldest entries, so callers can't grow it indefinitely. */
export class BoundedMap<K, V> extends Map<K, V> {
  readonly #maxSize: number;

  constructor(maxSize: number) {
    super();
    this.#maxSize = maxSize;
  }

  override set(key: K, value: V): this {
    this.delete(key);
    if (this.size >= this.#maxSize) this.delete(this.keys().next().value as K);
    return super.set(key, value);
  }
}
