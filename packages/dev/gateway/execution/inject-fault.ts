import type { Fault } from "./faults.ts";

/** Transport-specific operations for simulating faults. `A` is the response type. */
export interface FaultTransport<A> {
  flushScripts(): Promise<unknown>;
  pause(ms: number): Promise<void>;
  /** Drops the connection without responding. */
  cut(): A;
  /** Sends nothing, and keeps the connection open. */
  hang(): Promise<A>;
  fail(statusFault: number, error: string, headers: Readonly<Record<string, string>>): A;
}

type FaultEffect = Omit<Fault, "action" | "times" | "when"> & { action: string };

/** Applies faults to a request. `execute` runs its commands, and `respond` builds the response. */
export const runWithFaults = async <T, A>(
  faults: readonly FaultEffect[],
  transport: FaultTransport<A>,
  execute: () => Promise<T>,
  respond: (outcome: T) => A | Promise<A>,
): Promise<A> => {
  if (faults.length === 0) return respond(await execute());
  const find = (action: Fault["action"]): FaultEffect | undefined =>
    faults.find((fault) => fault.action === action);

  if (find("flush-scripts")) await transport.flushScripts();
  await transport.pause(find("delay-request")?.delayMs ?? 0);
  if (find("drop-request")) return transport.cut();
  const hangFault = find("hang");
  if (hangFault && !hangFault.afterExecuting) return transport.hang();
  const statusFault = find("status");
  const fail = () =>
    transport.fail(
      statusFault?.status ?? 503,
      statusFault?.error ?? "ERR injected fault",
      statusFault?.headers ?? {},
    );
  if (statusFault && !statusFault.afterExecuting) return fail();
  const outcome = await execute();
  if (find("duplicate")) await execute();
  if (hangFault) return transport.hang();
  if (statusFault) return fail();
  if (find("drop-reply")) return transport.cut();
  await transport.pause(find("delay-reply")?.delayMs ?? 0);
  return respond(outcome);
};
