import { withResolvers } from "../../runs/with-resolvers.ts";

// A function that returned may have left work to a callback, and one that's still running may be overtaken by its own
// timer. An action is therefore only known to be the handler's last if the handler finished without waiting for
// anything after it.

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
