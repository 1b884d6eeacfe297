import { HoldfastError } from "@holdfast/sdk";
import { type Check, type CheckContext, type Finding, statusFromServerError } from "./checks-and-findings.ts";
import { type DoctorDatabase, NoResponseError, ServerRefused } from "./database-client.ts";
import { createTemporaryKeys } from "./temporary-keys.ts";

export interface CheckFinding extends Finding {
  readonly check: string;
}

export interface CheckResults {
  readonly findings: readonly CheckFinding[];
  /** The number of keys that could not be deleted. They have a TTL. */
  readonly keysLeft: number;
  readonly tookMs: number;
}

export interface RunChecksOptions {
  readonly namespace: string;
  readonly scriptLimit: boolean;
  /** Aborts the checks. `runChecks` cleans up and then rejects with the signal's reason. */
  readonly signal: AbortSignal;
}

/** Timeout for all checks combined. Cleanup may take another 2.5 seconds. */
const TOTAL_TIMEOUT_MS = 17_000;
const CHECK_TIMEOUT_MS = 6000;
/** Per-check timeout if the database didn't respond to the first check. */
const UNRESPONSIVE_TIMEOUT_MS = 1500;

/**
 * Runs the first check alone because it opens the connection. The others then run concurrently, except for checks
 * marked `isolated`, which run last, one at a time. A failed check doesn't stop the others.
 */
export async function runChecks(
  database: DoctorDatabase,
  checks: readonly Check[],
  { namespace, scriptLimit, signal }: RunChecksOptions,
): Promise<CheckResults> {
  const startedAt = performance.now();
  const temporaryKeys = createTemporaryKeys(database, namespace);
  const overallSignal = AbortSignal.any([signal, AbortSignal.timeout(TOTAL_TIMEOUT_MS)]);
  const findings = new Map<Check, CheckFinding>();
  let checkTimeoutMs = CHECK_TIMEOUT_MS;

  const runCheck = async (check: Check): Promise<void> => {
    const checkSignal = AbortSignal.any([overallSignal, AbortSignal.timeout(checkTimeoutMs)]);
    const context: CheckContext = {
      ...temporaryKeys,
      database: withAbortSignal(checkSignal, database),
      namespace,
      scriptLimit,
      signal: checkSignal,
    };
    const checkPromise = Promise.resolve().then(() => {
      checkSignal.throwIfAborted();
      return check.run(context);
    });
    // A check may still write keys after timing out, and those must be deleted too.
    temporaryKeys.keep(checkPromise);
    const finding = await Promise.race([checkPromise, rejectOnAbort(checkSignal)]).catch((error) =>
      findingFromError(error, check),
    );
    findings.set(check, { check: check.id, ...finding });
  };

  const [firstCheck, ...otherChecks] = checks;
  let keysLeft: number;
  // Keep the process alive while the checks run, because the timers behind their timeouts don't.
  const keepAliveTimer = setInterval(() => {}, 1000);
  try {
    if (firstCheck) await runCheck(firstCheck);
    if (firstCheck && findings.get(firstCheck)?.status === "unknown")
      checkTimeoutMs = UNRESPONSIVE_TIMEOUT_MS;
    const isConnected = firstCheck && findings.get(firstCheck)?.status === "fine";
    const runnableChecks = otherChecks.filter(({ needsConnection }) => isConnected || !needsConnection);
    await Promise.all(runnableChecks.filter(({ isolated }) => !isolated).map(runCheck));
    for (const check of runnableChecks.filter(({ isolated }) => isolated)) await runCheck(check);
  } finally {
    keysLeft = await temporaryKeys.clear();
    clearInterval(keepAliveTimer);
  }
  signal.throwIfAborted();
  return {
    findings: checks.flatMap((check) => findings.get(check) ?? []),
    keysLeft,
    tookMs: Math.round(performance.now() - startedAt),
  };
}

/** Stops a check from sending requests after it times out. */
function withAbortSignal(signal: AbortSignal, database: DoctorDatabase): DoctorDatabase {
  const { sendPipeline } = database;
  return {
    ...database,
    async ask(command, timeoutMs) {
      signal.throwIfAborted();
      return database.ask(command, timeoutMs);
    },
    ...(sendPipeline && {
      async sendPipeline(commands) {
        signal.throwIfAborted();
        return sendPipeline(commands);
      },
    }),
  };
}

export function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const onAbort = () => reject(signal.reason);
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort, { once: true });
  });
}

/**
 * Creates the finding for a check that threw. It suggests no fix, because a separate check tests for the underlying
 * problem and suggests one.
 */
function findingFromError(error: unknown, { optional }: Check): Finding {
  const found = describeError(error);
  const isDenied = error instanceof HoldfastError && error.code === "unauthorized";
  const status = isDenied
    ? "not-allowed"
    : error instanceof ServerRefused
      ? statusFromServerError(found)
      : "unknown";
  return { status, severity: optional ? "warning" : "error", found };
}

function describeError(error: unknown): string {
  if (error instanceof NoResponseError || error instanceof ServerRefused || error instanceof HoldfastError)
    return error.message;
  if (error instanceof DOMException && error.name === "TimeoutError") return "the check timed out";
  return `internal error in this check: ${error instanceof Error ? error.message : String(error)}`;
}
