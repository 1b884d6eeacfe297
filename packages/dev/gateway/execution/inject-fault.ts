import type { Fault } from "./faults.ts";

/** Transport-specific operations for simulating faults. `A` is the response type. */
export interface Wire<A> {
  flushScripts(): Promise<unknown>;
  pause(ms: number): Promise<void>;
  /** Drops the connection without responding. */
  cut(): A;
  /** Sends nothing, and keeps the connection open. */
  hang(): Promise<A>;
  fail(status: number, error: string, headers: Readonly<Record<string, string>>): A;
}

type Effect = Omit<Fault, "action" | "times" | "when"> & { action: string };

/** Applies faults to a request. `execute` runs its commands, and `answer` builds the response. */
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
