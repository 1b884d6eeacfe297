import { exitCodeOfSignal } from "../failure.ts";
import { ignoredSignals } from "./ignored-signals.ts";

/** Signals forwarded to the command. */
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2"] as const;

const ENDING: ReadonlySet<NodeJS.Signals> = new Set(["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"]);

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

export interface Signals extends Disposable {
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
  takeOver(handler: (signal: NodeJS.Signals, asksToEnd: boolean) => void): Disposable;
}

/** Listens for signals. Unless a handler has taken over, the first aborts `waiting` and a second exits immediately. */
export function listenToSignals(): Signals {
  const wait = new AbortController();
  const endWait = (signal: NodeJS.Signals) => {
    const reason = new Signalled(signal);
    if (wait.signal.aborted) process.exit(reason.exitCode);
    wait.abort(reason);
  };
  let handler = endWait;
  const ignored = ignoredSignals();
  const onSignal = (signal: NodeJS.Signals) => {
    if (!ignored.includes(signal)) handler(signal);
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return {
    waiting: wait.signal,
    takeOver(forward) {
      let endSignal: NodeJS.Signals | undefined;
      handler = (signal) => {
        const asksToEnd = ENDING.has(signal);
        if (asksToEnd) endSignal ??= signal;
        forward(signal, asksToEnd);
      };
      if (wait.signal.aborted) handler(wait.signal.reason.signal);
      return {
        [Symbol.dispose]: () => {
          handler = endWait;
          if (endSignal && !wait.signal.aborted) wait.abort(new Signalled(endSignal));
        },
      };
    },
    [Symbol.dispose]: () => {
      for (const signal of SIGNALS) process.off(signal, onSignal);
    },
  };
}
