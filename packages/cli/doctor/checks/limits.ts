import { systemClock } from "@holdfast/sdk";
import { sleep } from "@holdfast/sdk/internal";
import { evaluate, NoAnswer, readInfo } from "../database.ts";
import {
  type Check,
  type Context,
  classifyRefusal,
  type Finding,
  problem,
  refused,
  success,
} from "../finding.ts";

/** Request sizes to try, in bytes. The second exceeds the largest lock request (100 renewals or locks). */
const SIZES = [64_000, 1_000_000];
const UPLOAD_MS = 4000;
const TOO_LARGE = /\bsize\b|too (?:large|big|long)|HTTP 413/i;

export const requestSize: Check = {
  id: "request-size",
  optional: true,
  async run(context) {
    let passed = 0;
    for (const size of SIZES) {
      let error: string;
      try {
        const answer = await evaluate(context, "return #ARGV[1]", [], ["x".repeat(size)], UPLOAD_MS);
        if ("result" in answer) {
          passed = size;
          continue;
        }
        error = answer.error;
        if (!TOO_LARGE.test(error)) return refused(context.namespace, "warning", error);
      } catch (thrown) {
        if (!(thrown instanceof NoAnswer)) throw thrown;
        error = thrown.message;
      }
      return tooLarge(passed, size, error);
    }
    return success(`at least ${inWords(passed)}`, { bytes: passed });
  },
};

function tooLarge(passed: number, size: number, error: string): Finding {
  return {
    status: TOO_LARGE.test(error) ? "problem" : "unknown",
    severity: passed > 0 ? "none" : "warning",
    found: `${passed > 0 ? `${inWords(passed)} succeeded, ` : ""}${inWords(size)} failed: ${error}`,
    cure: "You only need a higher limit if one request covers about 100 locks with long names.",
    data: { bytes: passed },
  };
}

function inWords(bytes: number): string {
  return bytes < 1_000_000 ? `${bytes / 1000} kB` : `${bytes / 1_000_000} MB`;
}

/** A busy loop that uses no keys. */
const BUSY = "local n = 0 for i = 1, tonumber(ARGV[1]) do n = n + 1 end return n";
/** The longest script to try. Some hosts stop scripts after 250 ms. */
const MAX_SCRIPT_MS = 350;
/** Loop iterations in the first script. This many take at most a few milliseconds on any server. */
const FIRST_COUNT = 100_000;
/** Time budget for all scripts combined. */
const TOTAL_MS = 4000;
const IDLE_SAMPLES = 8;
/** The shortest measurement to trust. A shorter one may reflect a slow round trip rather than the script's run time. */
const MEASURABLE_MS = 30;
/** Once a script runs this long, the iteration count grows in smaller steps. */
const SMALL_STEPS_MS = 60;
/** The check is skipped if other clients send more commands per second than this. */
const BUSY_SERVER = 100;
/** A script time limit this high is enough, because lock scripts take about one millisecond. */
const ENOUGH_MS = 100;

/** Each probe blocks all database clients, so this check is opt-in and is skipped while the database is busy. */
export const scriptLimit: Check = {
  id: "script-limit",
  alone: true,
  optional: true,
  async run(context) {
    if (!context.scriptLimit)
      return notTried(
        "skipped by default because it blocks the database",
        "To run this check, pass --script-limit when the database is idle.",
      );
    const others = Number((await readInfo(context.database, "stats"))?.get("instantaneous_ops_per_sec") ?? 0);
    if (others > BUSY_SERVER)
      return notTried(
        `other clients are sending ${others} commands per second`,
        "Run this check again when the database is idle.",
      );
    return findLimit(context);
  },
};

async function findLimit(context: Context): Promise<Finding> {
  const count = async (n: number) => {
    const sent = performance.now();
    const answer = await evaluate(context, BUSY, [], [String(Math.floor(n))]);
    return { ms: performance.now() - sent, answer };
  };
  let idleMs = Number.POSITIVE_INFINITY;
  for (let i = 0; i < IDLE_SAMPLES; i++) idleMs = Math.min(idleMs, (await count(1)).ms);

  // A script can't read the elapsed time, so it can't stop itself. Instead, raise the iteration count gradually and
  // time each script on the client.
  let perMs = 0;
  let ranMs = 0;
  let most = 0;
  const began = performance.now();
  for (let n = FIRST_COUNT; ranMs < MAX_SCRIPT_MS * 0.92 && performance.now() - began < TOTAL_MS; ) {
    context.signal.throwIfAborted();
    const { ms, answer } = await count(n);
    const tookMs = ms - idleMs;
    if ("error" in answer) return stopped(context, ranMs, Math.round(tookMs), answer.error);
    // Slow runs probably include network delay, so estimate script time from the fastest rate.
    perMs = Math.max(perMs, n / Math.max(tookMs, MEASURABLE_MS));
    most = Math.max(most, n);
    ranMs = Math.round(most / perMs);
    n *= Math.min(ranMs < SMALL_STEPS_MS ? 2 : 1.3, MAX_SCRIPT_MS / Math.max(tookMs, 1));
    await sleep(systemClock, tookMs);
  }
  return success(`a script ran to completion in about ${ranMs} ms; longer scripts were not tried`, { ranMs });
}

function stopped({ namespace }: Context, ranMs: number, stoppedMs: number, error: string): Finding {
  if (classifyRefusal(error) !== "unknown") return refused(namespace, "warning", error);
  const data = { ranMs, stoppedMs, error };
  const found = `a script of about ${ranMs} ms completed, but another was stopped after ${stoppedMs} ms: ${error}`;
  if (ranMs >= ENOUGH_MS) return success(found, data);
  const cure = "Raise the server's script time limit. Lock scripts may take longer than usual under load.";
  return problem("warning", found, cure, data);
}

function notTried(found: string, cure: string): Finding {
  return { status: "not-tried", severity: "none", found, cure };
}
