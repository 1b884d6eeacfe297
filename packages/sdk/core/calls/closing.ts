import { abortedBy, abortWith, completeSignal, onAbort } from "../abort.ts";
import type { HoldfastError } from "../errors.ts";
import { isWorkerd } from "../request-scope.ts";

/** Closes a client of locks, of `once` or of jobs: ends its waiting calls, and refuses new ones. */
export class Closing {
  readonly #createError: () => HoldfastError;
  readonly #windDown: () => Promise<void>;
  /** Workers have no signal to stop, and requests may not share a controller. */
  readonly #controller = isWorkerd() ? undefined : new AbortController();
  /** Aborts when the client is closed. */
  readonly signal: AbortSignal | undefined = this.#controller && completeSignal(this.#controller.signal);
  #closed: Promise<void> | undefined;

  /** @param windDown - Ends the work that has begun: see `wind-down.ts`. */
  constructor(createError: () => HoldfastError, windDown: () => Promise<void>) {
    this.#createError = createError;
    this.#windDown = windDown;
    // Keeps one listener on the signal, instead of adding and removing it for each call.
    onAbort(this.signal, () => {});
  }

  /** @throws HoldfastError `invalid-argument` when the client is closed. */
  check(): void {
    if (this.#closed) throw this.#createError();
  }

  /** Runs a call that may wait, with a signal that also aborts when the client is closed. */
  async run<Options extends { readonly signal?: AbortSignal | undefined }, T>(
    options: Options,
    call: (options: Options) => Promise<T>,
  ): Promise<T> {
    this.check();
    const { signal } = options;
    if (!this.signal || signal === this.signal) return call(options);
    if (!signal) return call({ ...options, signal: this.signal });
    const either = abortedBy(signal, this.signal);
    try {
      return await call({ ...options, signal: either.signal });
    } finally {
      either.stop();
    }
  }

  close(): Promise<void> {
    if (this.#controller) abortWith(this.#controller, this.#createError());
    this.#closed ??= this.#windDown();
    return this.#closed;
  }
}
