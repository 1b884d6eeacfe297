import { withResolvers } from "../../core/promise-with-resolvers.ts";

// Tracks a handler's last action, such as setting a status. An action counts as the last only if the handler finishes
// right after it, without waiting for anything.
//
// Any other action may not reflect the handler's final outcome. For example, a callback may still be working after the
// handler has returned. Or the handler's own timer may have sent a response while the handler was still running.

export interface LastActionTracker<Action> {
  record(action: Action): void;
  /** Marks the handler as finished. Only the first call counts. */
  end(): void;
  /** Resolves when `end()` is called. The value is the last action recorded in that same event loop turn, if any. */
  readonly lastAction: Promise<Action | undefined>;
}

export function trackLastAction<Action>(): LastActionTracker<Action> {
  const lastAction = withResolvers<Action | undefined>();
  let currentAction: Action | undefined;
  function clearAction(): void {
    currentAction = undefined;
  }
  return {
    record(action) {
      currentAction = action;
      // Unlike `setImmediate`, this runs after all pending promise callbacks but before the next timer or I/O.
      queueMicrotask(() => process.nextTick(clearAction));
    },
    end: () => lastAction.resolve(currentAction),
    lastAction: lastAction.promise,
  };
}
