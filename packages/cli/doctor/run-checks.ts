import { HoldfastError } from "@holdfast/sdk";
import { abortAfter } from "../background.ts";
import { type Database, NoAnswer, ServerRefused } from "./database.ts";
import { type Check, type Context, classifyRefusal, type Finding } from "./finding.ts";
import { createWorkspace } from "./temporary-keys.ts";

export interface Examined extends Finding {
  readonly check: string;
}

export interface Examination {
  readonly findings: readonly Examined[];
  /** The number of keys that could not be deleted. They have a TTL. */
  readonly keysLeft: number;
  readonly tookMs: number;
}

export interface ExamineOptions {
  readonly namespace: string;
  readonly scriptLimit: boolean;
  /** Aborts the checks. `examine` cleans up and then rejects with the signal's reason. */
  readonly signal: AbortSignal;
}

/** Timeout for all checks combined. Cleanup may take another 2.5 seconds. */
const TOTAL_MS = 17_000;
const CHECK_MS = 6000;
/** Per-check timeout if the database didn't respond to the first check. */
const SILENT_CHECK_MS = 1500;

/**
 * Runs the first check alone because it opens the connection. The others then run concurrently, except for checks
 * marked `alone`, which run last, one at a time. A failed check doesn't stop the others.
 */
export async function examine(
  database: Database,
  checks: readonly Check[],
  { namespace, scriptLimit, signal }: ExamineOptions,
): Promise<Examination> {
  const started = performance.now();
  const workspace = createWorkspace(database, namespace);
  const end = AbortSignal.any([signal, abortAfter(TOTAL_MS)]);
  const findings = new Map<Check, Examined>();
  let checkMs = CHECK_MS;

  const examineOne = async (check: Check): Promise<void> => {
    const limit = AbortSignal.any([end, abortAfter(checkMs)]);
    const context: Context = {
      ...workspace,
      database: endingWith(limit, database),
      namespace,
      scriptLimit,
      signal: limit,
    };
    const running = Promise.resolve().then(() => {
      limit.throwIfAborted();
      return check.run(context);
    });
    // A check may still write keys after timing out, and those must be deleted too.
    workspace.keep(running);
    const finding = await Promise.race([running, aborted(limit)]).catch((error) => unknown(error, check));
    findings.set(check, { check: check.id, ...finding });
  };

  const [first, ...others] = checks;
  let keysLeft: number;
  // Keep the process alive while the checks run, because the timers behind their timeouts don't.
  const awake = setInterval(() => {}, 1000);
  try {
    if (first) await examineOne(first);
    if (first && findings.get(first)?.status === "unknown") checkMs = SILENT_CHECK_MS;
    const isConnected = first && findings.get(first)?.status === "fine";
    const possible = others.filter(({ needsConnection }) => isConnected || !needsConnection);
    await Promise.all(possible.filter(({ alone }) => !alone).map(examineOne));
    for (const check of possible.filter(({ alone }) => alone)) await examineOne(check);
  } finally {
    keysLeft = await workspace.clear();
    clearInterval(awake);
  }
  signal.throwIfAborted();
  return {
    findings: checks.flatMap((check) => findings.get(check) ?? []),
    keysLeft,
    tookMs: Math.round(performance.now() - started),
  };
}

/** Stops a check from sending requests after it times out. */
function endingWith(signal: AbortSignal, database: Database): Database {
  const { askPipelined } = database;
  return {
    ...database,
    async ask(command, limitMs) {
      signal.throwIfAborted();
      return database.ask(command, limitMs);
    },
    ...(askPipelined && {
      async askPipelined(commands) {
        signal.throwIfAborted();
        return askPipelined(commands);
      },
    }),
  };
}

export function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const end = () => reject(signal.reason);
    if (signal.aborted) end();
    else signal.addEventListener("abort", end, { once: true });
  });
}

/**
 * Creates the finding for a check that threw. It suggests no fix, because a separate check tests for the underlying
 * problem and suggests one.
 */
function unknown(error: unknown, { optional }: Check): Finding {
  const found = describeError(error);
  const denied = error instanceof HoldfastError && error.code === "unauthorized";
  const status = denied ? "not-allowed" : error instanceof ServerRefused ? classifyRefusal(found) : "unknown";
  return { status, severity: optional ? "warning" : "error", found };
}

function describeError(error: unknown): string {
  if (error instanceof NoAnswer || error instanceof ServerRefused || error instanceof HoldfastError)
    return error.message;
  if (error instanceof DOMException && error.name === "TimeoutError") return "the check timed out";
  return `internal error in this check: ${error instanceof Error ? error.message : String(error)}`;
}
