import type { Fault } from "./fault.ts";

/** Transport-specific operations for simulating faults. `TResponse` is the response type. */
export interface FaultTransport<TResponse> {
  flushScripts(): Promise<unknown>;
  pause(ms: number): Promise<void>;
  /** Drops the connection without responding. */
  cut(): TResponse;
  /** Sends nothing, and keeps the connection open. */
  hang(): Promise<TResponse>;
  fail(status: number, error: string, headers: Readonly<Record<string, string>>): TResponse;
}

type MatchedFault = Omit<Fault, "action" | "times" | "when"> & { action: string };

/** Applies faults to a request. `execute` runs its commands, and `respond` builds the response. */
export const runWithFaults = async <T, TResponse>(
  faults: readonly MatchedFault[],
  transport: FaultTransport<TResponse>,
  execute: () => Promise<T>,
  respond: (executionResult: T) => TResponse | Promise<TResponse>,
): Promise<TResponse> => {
  if (faults.length === 0) return respond(await execute());
  const findFault = (action: Fault["action"]): MatchedFault | undefined =>
    faults.find((fault) => fault.action === action);

  if (findFault("flush-scripts")) await transport.flushScripts();
  await transport.pause(findFault("delay-request")?.delayMs ?? 0);
  if (findFault("drop-request")) return transport.cut();
  const hangFault = findFault("hang");
  if (hangFault && !hangFault.afterExecuting) return transport.hang();
  const statusFault = findFault("status");
  const failWithStatus = () =>
    transport.fail(
      statusFault?.status ?? 503,
      statusFault?.error ?? "ERR injected fault",
      statusFault?.headers ?? {},
    );
  if (statusFault && !statusFault.afterExecuting) return failWithStatus();
  const outcome = await execute();
  if (findFault("duplicate")) await execute();
  if (hangFault) return transport.hang();
  if (statusFault) return failWithStatus();
  if (findFault("drop-reply")) return transport.cut();
  await transport.pause(findFault("delay-reply")?.delayMs ?? 0);
  return respond(outcome);
};
