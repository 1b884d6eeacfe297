import { abortedBy, abortWith, completeSignal, onAbort } from "../abort.ts";
import { checkSignal } from "../check.ts";
import type { HoldfastError } from "../errors.ts";
import { isWorkerd } from "../request-scope.ts";

type WindDown = (until: AbortSignal | undefined) => Promise<void>;

/** Creates a client's public `close`, which rejects without closing anything if `until` isn't a signal. */
export function publicClose(windDown: WindDown): (options?: unknown) => Promise<void> {
  // As a listener, `close` can receive any argument. The default value and `bind` hide the parameter, which test
  // runners would mistake for `done` or fixtures.
  const close = async (options: unknown = {}) => windDown(checkSignal(Object(options).until, "until"));
  return close.bind(undefined);
}

/** Closes a lock, `once`, or job client by aborting waiting calls and rejecting new ones. */
export class Closing {
  readonly #createError: () => HoldfastError;
  readonly #windDown: WindDown;
  /** Undefined in Workers, which have no shutdown signal and can't share a controller between requests. */
  readonly #controller = isWorkerd() ? undefined : new AbortController();
  /** Aborts when the client is closed. */
  readonly signal: AbortSignal | undefined = this.#controller && completeSignal(this.#controller.signal);
  #closed: Promise<void> | undefined;

  /** @param windDown - Ends in-progress work. See `wind-down.ts`. */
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
