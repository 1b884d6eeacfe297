import { withResolvers } from "../../runs/with-resolvers.ts";

// A function that has returned may have left work to a callback, and one that has not may be overtaken by its own timer.
// So a handler is only known to have ended with an act if it did not wait for anything between the act and its end.

export interface LastAct<Act> {
  note(act: Act): void;
  /** Says that the handler has ended. Only the first call counts. */
  end(): void;
  /** Resolves at the end, to what was noted last in the same turn of the event loop. */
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
      // This comes after all pending promise callbacks, and before the next timer or I/O. `setImmediate` would not.
      queueMicrotask(() => process.nextTick(forget));
    },
    end: () => known.resolve(current),
    known: known.promise,
  };
}
