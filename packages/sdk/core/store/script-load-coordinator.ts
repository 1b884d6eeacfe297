/** Maps each script digest to a promise that resolves when the call loading it finishes. */
export type PendingLoads = Map<string, Promise<true>>;

/** Waits for another call to finish. Returns `undefined` on timeout. */
type WaitForLoader = (loadPromise: Promise<true>) => Promise<true | undefined>;

/**
 * Among concurrent calls that need a script, one becomes the loader and the rest wait. Otherwise each would send the
 * source, wasting a Worker's limit of 50 requests.
 */
export class ScriptLoadCoordinator {
  readonly #pendingLoads: PendingLoads;
  readonly #digest: string;
  readonly #waitWithTimeout: WaitForLoader;
  /** Set once this call has become the loader. */
  #ownScriptLoad: { readonly ended: Promise<true>; end(): void } | undefined;
  /** The loader that this call timed out waiting for. */
  #timedOutLoadPromise: Promise<true> | undefined;
  #hasSeenNoScriptError = false;

  constructor(pendingLoads: PendingLoads, digest: string, waitWithTimeout: WaitForLoader) {
    this.#pendingLoads = pendingLoads;
    this.#digest = digest;
    this.#waitWithTimeout = waitWithTimeout;
  }

  /** Use before the first request. */
  waitOrBecomeLoader(): Promise<unknown> | undefined {
    const loadPromise = this.#findOtherCallsLoad();
    if (loadPromise) return this.#waitForLoader(loadPromise);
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
    for (let loadPromise = this.#findOtherCallsLoad(); loadPromise; loadPromise = this.#findOtherCallsLoad())
      if (await this.#waitForLoader(loadPromise)) return false;
    this.#becomeLoader();
    return true;
  }

  end(): void {
    if (this.#pendingLoads.get(this.#digest) === this.#ownScriptLoad?.ended)
      this.#pendingLoads.delete(this.#digest);
    this.#ownScriptLoad?.end();
  }

  #findOtherCallsLoad(): Promise<true> | undefined {
    const loadPromise = this.#pendingLoads.get(this.#digest);
    return loadPromise === this.#ownScriptLoad?.ended || loadPromise === this.#timedOutLoadPromise
      ? undefined
      : loadPromise;
  }

  async #waitForLoader(loadPromise: Promise<true>): Promise<boolean> {
    if (await this.#waitWithTimeout(loadPromise)) return true;
    this.#timedOutLoadPromise = loadPromise;
    return false;
  }

  #becomeLoader(): void {
    let end = () => {};
    const loadPromise = new Promise<true>((resolve) => {
      end = () => resolve(true);
    });
    this.#ownScriptLoad ??= { ended: loadPromise, end };
    this.#pendingLoads.set(this.#digest, this.#ownScriptLoad.ended);
  }
}
