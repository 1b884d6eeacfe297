import { combineSignals, onAbort } from "../abort-signals.ts";
import type { HoldfastError } from "../errors.ts";
import { isWorkerd } from "../request-scope.ts";
import { checkSignal } from "../validate-arguments.ts";

type Shutdown = (until: AbortSignal | undefined) => Promise<void>;

/** If `until` isn't a signal, `close` rejects and the client stays open. */
export function createCloseMethod(shutdown: Shutdown): (options?: unknown) => Promise<void> {
  // `close` may be passed directly as an event listener or test hook, so it accepts any argument. Test runners would
  // mistake a visible parameter for a `done` callback or for fixtures, so the default value and `bind` hide it.
  const close = async (options: unknown = {}) => shutdown(checkSignal(Object(options).until, "until"));
  return close.bind(undefined);
}

/** Closes a lock, `once`, or job client by aborting waiting calls and rejecting new ones. */
export class CloseController {
  readonly #createError: () => HoldfastError;
  readonly #shutdown: Shutdown;
  /** Undefined in Workers, which have no shutdown signal and can't share a controller between requests. */
  readonly #controller = isWorkerd() ? undefined : new AbortController();
  readonly signal: AbortSignal | undefined = this.#controller?.signal;
  #closePromise: Promise<void> | undefined;

  /** @param shutdown - Ends in-progress work. See `shutdown.ts`. */
  constructor(createError: () => HoldfastError, shutdown: Shutdown) {
    this.#createError = createError;
    this.#shutdown = shutdown;
    // This no-op keeps `onAbort`'s shared listener attached, so it isn't added and removed for each call.
    onAbort(this.signal, () => {});
  }

  /** @throws HoldfastError `invalid-argument` when the client is closed. */
  check(): void {
    if (this.#closePromise) throw this.#createError();
  }

  /** Runs a call that may wait, with a signal that also aborts when the client is closed. */
  async run<Options extends { readonly signal?: AbortSignal | undefined }, T>(
    options: Options,
    operation: (options: Options) => Promise<T>,
  ): Promise<T> {
    this.check();
    const { signal } = options;
    if (!this.signal || signal === this.signal) return operation(options);
    if (!signal) return operation({ ...options, signal: this.signal });
    const combinedAbort = combineSignals(signal, this.signal);
    try {
      return await operation({ ...options, signal: combinedAbort.signal });
    } finally {
      combinedAbort.stop();
    }
  }

  readonly close: (options?: unknown) => Promise<void> = createCloseMethod((until) => {
    this.#controller?.abort(this.#createError());
    this.#closePromise ??= this.#shutdown(until);
    return this.#closePromise;
  });
}
