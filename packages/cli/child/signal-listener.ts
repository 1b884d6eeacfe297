import { exitCodeOfSignal } from "../failures-and-exit-codes.ts";
import { ignoredSignals } from "./ignored-signals.ts";

/** Signals forwarded to the command. */
const FORWARDED_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2"] as const;

const TERMINATION_SIGNALS: ReadonlySet<NodeJS.Signals> = new Set(["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"]);

/** Thrown when a signal interrupts a wait. */
export class Signalled extends Error {
  readonly signal: NodeJS.Signals;
  readonly exitCode: number;

  constructor(signal: NodeJS.Signals) {
    super(`terminated by ${signal}`);
    this.signal = signal;
    this.exitCode = exitCodeOfSignal(signal);
  }
}

export interface SignalListener extends Disposable {
  /**
   * Aborts when the first signal arrives, unless `takeOver` has installed a handler. The abort reason is a
   * {@link Signalled}.
   */
  readonly waiting: AbortSignal;
  /**
   * Routes signals to `handler` until you dispose of the returned object.
   *
   * If a signal has already aborted `waiting`, the handler gets that signal immediately. If the handler gets a
   * termination signal, `waiting` is aborted on disposal so that the CLI doesn't start another wait.
   */
  takeOver(handler: (signal: NodeJS.Signals, isTermination: boolean) => void): Disposable;
}

/** Listens for signals. Unless a handler has taken over, the first aborts `waiting` and a second exits immediately. */
export function listenToSignals(): SignalListener {
  const waitController = new AbortController();
  const abortWait = (signal: NodeJS.Signals) => {
    const reason = new Signalled(signal);
    if (waitController.signal.aborted) process.exit(reason.exitCode);
    waitController.abort(reason);
  };
  let handler = abortWait;
  const signalsToIgnore = ignoredSignals();
  const onSignal = (signal: NodeJS.Signals) => {
    if (!signalsToIgnore.includes(signal)) handler(signal);
  };
  for (const signal of FORWARDED_SIGNALS) process.on(signal, onSignal);
  return {
    waiting: waitController.signal,
    takeOver(forwardSignal) {
      let terminationSignal: NodeJS.Signals | undefined;
      handler = (signal) => {
        const isTermination = TERMINATION_SIGNALS.has(signal);
        if (isTermination) terminationSignal ??= signal;
        forwardSignal(signal, isTermination);
      };
      if (waitController.signal.aborted) handler(waitController.signal.reason.signal);
      return {
        [Symbol.dispose]: () => {
          handler = abortWait;
          if (terminationSignal && !waitController.signal.aborted)
            waitController.abort(new Signalled(terminationSignal));
        },
      };
    },
    [Symbol.dispose]: () => {
      for (const signal of FORWARDED_SIGNALS) process.off(signal, onSignal);
    },
  };
}
