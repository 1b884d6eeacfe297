/** Maps each script digest to a promise that resolves when the call loading it finishes. */
export type PendingLoads = Map<string, Promise<true>>;

/** Waits for another call to finish. Returns `undefined` on timeout. */
type WaitForLoader = (loader: Promise<true>) => Promise<true | undefined>;

/**
 * Among concurrent calls that need a script, one becomes the loader and the rest wait. Otherwise each would send the
 * source, wasting a Worker's limit of 50 requests.
 */
export class ScriptLoadCoordinator {
  readonly #pendingLoads: PendingLoads;
  readonly #digest: string;
  readonly #waitWithTimeout: WaitForLoader;
  /** Set once this call has become the loader. */
  #ownLoad: { readonly ended: Promise<true>; end(): void } | undefined;
  /** The loader that this call timed out waiting for. */
  #timedOutLoader: Promise<true> | undefined;
  #hasSeenNoScriptError = false;

  constructor(pendingLoads: PendingLoads, digest: string, waitWithTimeout: WaitForLoader) {
    this.#pendingLoads = pendingLoads;
    this.#digest = digest;
    this.#waitWithTimeout = waitWithTimeout;
  }

  /** Use before the first request. */
  waitOrBecomeLoader(): Promise<unknown> | undefined {
    const loader = this.#otherLoader();
    if (loader) return this.#waitForLoader(loader);
    this.#becomeLoader();
    return undefined;
  }

  /**
   * Use when the server doesn't have the script. Returns true if this call must send the source, or false once another
   * call has sent it. If the loader takes too long, one waiting call replaces it and the rest wait for the new loader.
   */
  async mustSendSource(): Promise<boolean> {
    // This is the second miss, so send the source. In a cluster, the loader may have sent it to a different node.
    if (this.#hasSeenNoScriptError) return true;
    this.#hasSeenNoScriptError = true;
    for (let loader = this.#otherLoader(); loader; loader = this.#otherLoader())
      if (await this.#waitForLoader(loader)) return false;
    this.#becomeLoader();
    return true;
  }

  end(): void {
    if (this.#pendingLoads.get(this.#digest) === this.#ownLoad?.ended)
      this.#pendingLoads.delete(this.#digest);
    this.#ownLoad?.end();
  }

  #otherLoader(): Promise<true> | undefined {
    const loader = this.#pendingLoads.get(this.#digest);
    return loader === this.#ownLoad?.ended || loader === this.#timedOutLoader ? undefined : loader;
  }

  async #waitForLoader(loader: Promise<true>): Promise<boolean> {
    if (await this.#waitWithTimeout(loader)) return true;
    this.#timedOutLoader = loader;
    return false;
  }

  #becomeLoader(): void {
    let end = () => {};
    const loadFinished = new Promise<true>((resolve) => {
      end = () => resolve(true);
    });
    this.#ownLoad ??= { ended: loadFinished, end };
    this.#pendingLoads.set(this.#digest, this.#ownLoad.ended);
  }
}
