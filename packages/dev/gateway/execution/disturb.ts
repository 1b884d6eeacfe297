import type { Fault } from "./faults.ts";

/** What faults do to a request, in the terms of one kind of server or client. `A` is its answer. */
export interface Wire<A> {
  flushScripts(): Promise<unknown>;
  pause(ms: number): Promise<void>;
  /** Breaks the connection without an answer. */
  cut(): A;
  /** Sends nothing, and keeps the connection open. */
  hang(): Promise<A>;
  fail(status: number, error: string, headers: Readonly<Record<string, string>>): A;
}

/** What a fault does, whichever requests it affects. */
type Effect = Omit<Fault, "action" | "times" | "when"> & { action: string };

/** Applies the faults of a request. `execute` runs its commands, and `answer` creates the response. */
export const disturb = async <T, A>(
  faults: readonly Effect[],
  wire: Wire<A>,
  execute: () => Promise<T>,
  answer: (outcome: T) => A | Promise<A>,
): Promise<A> => {
  if (faults.length === 0) return answer(await execute());
  const find = (action: Fault["action"]): Effect | undefined =>
    faults.find((fault) => fault.action === action);

  if (find("flush-scripts")) await wire.flushScripts();
  await wire.pause(find("delay-request")?.delayMs ?? 0);
  if (find("drop-request")) return wire.cut();
  const silence = find("hang");
  if (silence && !silence.afterExecuting) return wire.hang();
  const status = find("status");
  const fail = () =>
    wire.fail(status?.status ?? 503, status?.error ?? "ERR injected fault", status?.headers ?? {});
  if (status && !status.afterExecuting) return fail();
  const outcome = await execute();
  if (find("duplicate")) await execute();
  if (silence) return wire.hang();
  if (status) return fail();
  if (find("drop-reply")) return wire.cut();
  await wire.pause(find("delay-reply")?.delayMs ?? 0);
  return answer(outcome);
};
