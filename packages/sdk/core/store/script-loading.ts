/** Maps each script digest to a promise that resolves when the call loading it finishes. */
export type Loaders = Map<string, Promise<true>>;

/** Waits for another call to finish. Returns `undefined` on timeout. */
type WaitFor = (loader: Promise<true>) => Promise<true | undefined>;

/**
 * Among concurrent calls that need a script, one becomes the loader and the rest wait. Otherwise each would send the
 * source, wasting a Worker's limit of 50 requests.
 */
export class ScriptLoading {
  readonly #loaders: Loaders;
  readonly #digest: string;
  readonly #waitFor: WaitFor;
  /** Set once this call has become the loader. */
  #own: { readonly ended: Promise<true>; end(): void } | undefined;
  /** The loader that this call timed out waiting for. */
  #overdue: Promise<true> | undefined;
  #hasSeenNoScript = false;

  constructor(loaders: Loaders, digest: string, waitFor: WaitFor) {
    this.#loaders = loaders;
    this.#digest = digest;
    this.#waitFor = waitFor;
  }

  /** Use before the first request. */
  follow(): Promise<unknown> | undefined {
    const loader = this.#otherLoader();
    if (loader) return this.#hasEndedInTime(loader);
    this.#lead();
    return undefined;
  }

  /**
   * Use when the server doesn't have the script. Returns true if this call must send the source, or false once another
   * call has sent it. If the loader takes too long, one waiting call replaces it and the rest wait for the new loader.
   */
  async mustSendSource(): Promise<boolean> {
    // This is the second miss, so send the source. In a cluster, the loader may have sent it to a different node.
    if (this.#hasSeenNoScript) return true;
    this.#hasSeenNoScript = true;
    for (let loader = this.#otherLoader(); loader; loader = this.#otherLoader())
      if (await this.#hasEndedInTime(loader)) return false;
    this.#lead();
    return true;
  }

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
