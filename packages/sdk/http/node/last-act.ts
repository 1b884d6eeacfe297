import { withResolvers } from "../../runs/with-resolvers.ts";

// Tracks a handler's last action, such as setting a status. An action counts as the last only if the handler then
// finishes without waiting for anything. Otherwise the action may not be the handler's final outcome: a callback may
// still be working after the handler returned, or the handler's own timer may have responded while it was running.

export interface LastAct<Act> {
  note(act: Act): void;
  /** Marks the handler as finished. Only the first call counts. */
  end(): void;
  /** Resolves on `end()` to the last action noted in the same event loop turn. */
  readonly known: Promise<Act | undefined>;
}

export function followLastAct<Act>(): LastAct<Act> {
  const known = withResolvers<Act | undefined>();
  let current: Act | undefined;
  function forget(): void {
    current = undefined;
  }
  return {
    note(act) {
      current = act;
      // Unlike `setImmediate`, this runs after all pending promise callbacks but before the next timer or I/O.
      queueMicrotask(() => process.nextTick(forget));
    },
    end: () => known.resolve(current),
    known: known.promise,
  };
}
