import { systemClock } from "@holdfast/sdk";
import { sleep } from "@holdfast/sdk/internal";
import {
  type Check,
  type CheckContext,
  type Finding,
  problemFinding,
  serverErrorFinding,
  statusFromServerError,
  successFinding,
} from "../checks-and-findings.ts";
import { evalScript, NoResponseError, readInfo } from "../database-client.ts";

/** Request sizes to try, in bytes. The second exceeds the largest lock request (100 renewals or locks). */
const REQUEST_SIZES = [64_000, 1_000_000];
const UPLOAD_TIMEOUT_MS = 4000;
const TOO_LARGE_PATTERN = /\bsize\b|too (?:large|big|long)|HTTP 413/i;

export const requestSizeCheck: Check = {
  id: "request-size",
  optional: true,
  async run(context) {
    let largestAcceptedBytes = 0;
    for (const sizeBytes of REQUEST_SIZES) {
      let error: string;
      try {
        const reply = await evalScript(
          context,
          "return #ARGV[1]",
          [context.key("unused")],
          ["x".repeat(sizeBytes)],
          UPLOAD_TIMEOUT_MS,
        );
        if ("result" in reply) {
          largestAcceptedBytes = sizeBytes;
          continue;
        }
        error = reply.error;
        if (!TOO_LARGE_PATTERN.test(error)) return serverErrorFinding(context.namespace, "warning", error);
      } catch (requestError) {
        if (!(requestError instanceof NoResponseError)) throw requestError;
        error = requestError.message;
      }
      return tooLargeFinding(largestAcceptedBytes, sizeBytes, error);
    }
    return successFinding(`at least ${formatBytes(largestAcceptedBytes)}`, { bytes: largestAcceptedBytes });
  },
};

function tooLargeFinding(largestAcceptedBytes: number, sizeBytes: number, error: string): Finding {
  return {
    status: TOO_LARGE_PATTERN.test(error) ? "problem" : "unknown",
    severity: largestAcceptedBytes > 0 ? "none" : "warning",
    found: `${largestAcceptedBytes > 0 ? `${formatBytes(largestAcceptedBytes)} succeeded, ` : ""}${formatBytes(sizeBytes)} failed: ${error}`,
    cure: "You only need a higher limit if one request covers about 100 locks with long names.",
    data: { bytes: largestAcceptedBytes },
  };
}

function formatBytes(bytes: number): string {
  return bytes < 1_000_000 ? `${bytes / 1000} kB` : `${bytes / 1_000_000} MB`;
}

/** A busy loop that uses no keys. */
const BUSY_LOOP_SCRIPT = "local n = 0 for i = 1, tonumber(ARGV[1]) do n = n + 1 end return n";
/** The longest script to try. Some hosts stop scripts after 250 ms. */
const MAX_SCRIPT_DURATION_MS = 350;
/** Loop iterations in the first script. This many take at most a few milliseconds on any server. */
const INITIAL_ITERATIONS = 100_000;
/** Time budget for all scripts combined. */
const TIME_BUDGET_MS = 4000;
const BASELINE_SAMPLE_COUNT = 8;
/** The shortest measurement to trust. A shorter one may reflect a slow round trip rather than the script's run time. */
const MIN_MEASURABLE_MS = 30;
/** Once a script runs this long, the iteration count grows in smaller steps. */
const SMALL_STEPS_THRESHOLD_MS = 60;
/** The check is skipped if other clients send more commands per second than this. */
const MAX_OPS_PER_SECOND = 100;
/** A script time limit this high is enough, because lock scripts take about one millisecond. */
const SUFFICIENT_TIME_LIMIT_MS = 100;

/** Each probe blocks all database clients, so this check is opt-in and is skipped while the database is busy. */
export const scriptTimeLimitCheck: Check = {
  id: "script-limit",
  isolated: true,
  optional: true,
  async run(context) {
    if (!context.scriptLimit)
      return skippedFinding(
        "skipped by default because it blocks the database",
        "To run this check, pass --script-limit when the database is idle.",
      );
    const opsPerSecond = Number(
      (await readInfo(context.database, "stats"))?.get("instantaneous_ops_per_sec") ?? 0,
    );
    if (opsPerSecond > MAX_OPS_PER_SECOND)
      return skippedFinding(
        `other clients are sending ${opsPerSecond} commands per second`,
        "Run this check again when the database is idle.",
      );
    return measureScriptLimit(context);
  },
};

async function measureScriptLimit(context: CheckContext): Promise<Finding> {
  const timeBusyLoop = async (iterations: number) => {
    const sentAt = performance.now();
    const keys = [context.key("unused")];
    const answer = await evalScript(context, BUSY_LOOP_SCRIPT, keys, [String(Math.floor(iterations))]);
    return { ms: performance.now() - sentAt, answer };
  };
  let baselineLatencyMs = Number.POSITIVE_INFINITY;
  for (let i = 0; i < BASELINE_SAMPLE_COUNT; i++)
    baselineLatencyMs = Math.min(baselineLatencyMs, (await timeBusyLoop(1)).ms);

  // A script can't read the elapsed time, so it can't stop itself. Instead, raise the iteration count gradually and
  // time each script on the client.
  let iterationsPerMs = 0;
  let ranMs = 0;
  let maxIterations = 0;
  const startedAt = performance.now();
  for (
    let iterations = INITIAL_ITERATIONS;
    ranMs < MAX_SCRIPT_DURATION_MS * 0.92 && performance.now() - startedAt < TIME_BUDGET_MS;
  ) {
    context.signal.throwIfAborted();
    const { ms, answer } = await timeBusyLoop(iterations);
    const scriptDurationMs = ms - baselineLatencyMs;
    if ("error" in answer)
      return stoppedScriptFinding(context, ranMs, Math.round(scriptDurationMs), answer.error);
    // Slow runs probably include network delay, so estimate script time from the fastest rate.
    iterationsPerMs = Math.max(iterationsPerMs, iterations / Math.max(scriptDurationMs, MIN_MEASURABLE_MS));
    maxIterations = Math.max(maxIterations, iterations);
    ranMs = Math.round(maxIterations / iterationsPerMs);
    iterations *= Math.min(
      ranMs < SMALL_STEPS_THRESHOLD_MS ? 2 : 1.3,
      MAX_SCRIPT_DURATION_MS / Math.max(scriptDurationMs, 1),
    );
    await sleep(systemClock, scriptDurationMs);
  }
  return successFinding(`a script ran to completion in about ${ranMs} ms; longer scripts were not tried`, {
    ranMs,
  });
}

function stoppedScriptFinding(
  { namespace }: CheckContext,
  ranMs: number,
  stoppedMs: number,
  error: string,
): Finding {
  if (statusFromServerError(error) !== "unknown") return serverErrorFinding(namespace, "warning", error);
  const data = { ranMs, stoppedMs, error };
  const found = `a script of about ${ranMs} ms completed, but another was stopped after ${stoppedMs} ms: ${error}`;
  if (ranMs >= SUFFICIENT_TIME_LIMIT_MS) return successFinding(found, data);
  const adviceText =
    "Raise the server's script time limit. Lock scripts may take longer than usual under load.";
  return problemFinding("warning", found, adviceText, data);
}

function skippedFinding(found: string, cure: string): Finding {
  return { status: "not-tried", severity: "none", found, cure };
}
