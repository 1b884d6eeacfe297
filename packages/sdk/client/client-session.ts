import { combineSignals } from "../core/abort-signals.ts";
import { backgroundTimer, type Clock } from "../core/clock.ts";
import { isWorkerd, perRequest } from "../core/request-scope.ts";

/** A Worker request can't abort another request's signal, so each one also polls for the end of the session. */
const POLL_INTERVAL_MS = 500;

export interface SessionWatch {
  /** Aborts when the session ends, or when one of the caller's signals aborts. */
  readonly signal: AbortSignal;
  hasEnded(): boolean;
  stop(): void;
}

/** Each time the client releases everything, its session ends and a new one starts. */
export interface Sessions {
  watchCurrent(...signals: readonly (AbortSignal | undefined)[]): SessionWatch;
  endCurrent(): void;
}

export function createSessions(clock: Clock): Sessions {
  // Old workerd rejects a module-level controller. On new versions, it would keep the listeners of ended requests.
  const getShared = perRequest(() => ({ controller: new AbortController() }));
  let currentId = 0;
  return {
    watchCurrent(...signals) {
      const watchedId = currentId;
      const hasEnded = () => currentId !== watchedId;
      const pollController = isWorkerd() ? new AbortController() : undefined;
      const combinedAbort = combineSignals(...signals, getShared().controller.signal, pollController?.signal);
      let pollTimer: unknown;
      function poll(): void {
        if (hasEnded()) pollController?.abort();
        else pollTimer = backgroundTimer(clock, poll, POLL_INTERVAL_MS);
      }
      if (pollController) poll();
      return {
        signal: combinedAbort.signal,
        hasEnded,
        stop() {
          if (pollController) clock.clearTimeout(pollTimer);
          combinedAbort.stop();
        },
      };
    },
    endCurrent() {
      currentId++;
      getShared().controller.abort();
      getShared().controller = new AbortController();
    },
  };
}
