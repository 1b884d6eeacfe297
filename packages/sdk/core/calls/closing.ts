import { abortedBy, abortWith, completeSignal, onAbort } from "../abort.ts";
import { checkSignal } from "../check.ts";
import type { HoldfastError } from "../errors.ts";
import { isWorkerd } from "../request-scope.ts";

type WindDown = (until: AbortSignal | undefined) => Promise<void>;

/** Makes the public `close` of a client. It rejects, and closes nothing, if `until` is no signal. */
export function publicClose(windDown: WindDown): (options?: unknown) => Promise<void> {
  // As a listener, `close` gets any argument. Test runners would take a visible parameter for `done` or for fixtures.
  const close = async (options: unknown = {}) => windDown(checkSignal(Object(options).until, "until"));
  return close.bind(undefined);
}

/** Closes a client of locks, of `once` or of jobs: ends its waiting calls, and refuses new ones. */
export class Closing {
  readonly #createError: () => HoldfastError;
  readonly #windDown: WindDown;
  /** Workers have no signal to stop, and requests may not share a controller. */
  readonly #controller = isWorkerd() ? undefined : new AbortController();
  /** Aborts when the client is closed. */
  readonly signal: AbortSignal | undefined = this.#controller && completeSignal(this.#controller.signal);
  #closed: Promise<void> | undefined;

  /** @param windDown - Ends the work that has begun: see `wind-down.ts`. */
  constructor(createError: () => HoldfastError, windDown: WindDown) {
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

  readonly close: (options?: unknown) => Promise<void> = publicClose((until) => {
    if (this.#controller) abortWith(this.#controller, this.#createError());
    this.#closed ??= this.#windDown(until);
    return this.#closed;
  });
}
