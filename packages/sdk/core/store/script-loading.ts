/** By digest, the end of the call that makes sure that the server has the script. */
export type Loaders = Map<string, Promise<true>>;

/** Waits for the end of another call. Returns `undefined` if that takes too long. */
type WaitFor = (loader: Promise<true>) => Promise<true | undefined>;

/**
 * The part of one call in getting a script to the server. Of many calls at once, one is the loader, and the others wait
 * for it. Otherwise each would send the source, and spend requests of which a Worker has only 50.
 */
export class ScriptLoading {
  readonly #loaders: Loaders;
  readonly #digest: string;
  readonly #waitFor: WaitFor;
  /** Set once this call has become the loader. */
  #own: { readonly ended: Promise<true>; end(): void } | undefined;
  /** The loader for which this call has waited in vain. */
  #overdue: Promise<true> | undefined;
  #hasMetMissingScript = false;

  constructor(loaders: Loaders, digest: string, waitFor: WaitFor) {
    this.#loaders = loaders;
    this.#digest = digest;
    this.#waitFor = waitFor;
  }

  /** Call this before the first request. Returns the wait for the loader, unless this call becomes the loader. */
  follow(): Promise<unknown> | undefined {
    const loader = this.#otherLoader();
    if (loader) return this.#hasEndedInTime(loader);
    this.#lead();
    return undefined;
  }

  /**
   * Call this when the server lacks the script. Returns false after another call has sent the source. If a loader is
   * overdue, one call takes its place, and the rest wait for that one.
   */
  async mustSendSource(): Promise<boolean> {
    // In a cluster, the other call may have sent it to another node.
    if (this.#hasMetMissingScript) return true;
    this.#hasMetMissingScript = true;
    for (let loader = this.#otherLoader(); loader; loader = this.#otherLoader())
      if (await this.#hasEndedInTime(loader)) return false;
    this.#lead();
    return true;
  }

  /** Lets the calls go on that wait for this one. */
  end(): void {
    if (this.#loaders.get(this.#digest) === this.#own?.ended) this.#loaders.delete(this.#digest);
    this.#own?.end();
  }

  #otherLoader(): Promise<true> | undefined {
    const loader = this.#loaders.get(this.#digest);
    return loader === this.#own?.ended || loader === this.#overdue ? undefined : loader;
  }

  async #hasEndedInTime(loader: Promise<true>): Promise<boolean> {
    if (await this.#waitFor(loader)) return true;
    this.#overdue = loader;
    return false;
  }

  #lead(): void {
    let end = () => {};
    const ended = new Promise<true>((resolve) => {
      end = () => resolve(true);
    });
    this.#own ??= { ended, end };
    this.#loaders.set(this.#digest, this.#own.ended);
  }
}
