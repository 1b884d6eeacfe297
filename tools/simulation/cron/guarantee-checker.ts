import type { Violation } from "../../../packages/dev/testing/history/index.ts";
import type { Machine, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import type { Run, RunRecord } from "../../../packages/sdk/cron/index.ts";
import {
  hasBegun,
  hasLockedAfterSuccess,
  inspectionCommands,
  parseTaskRequest,
} from "./parse-script-requests.ts";

/** A call of the job's function. */
interface Call {
  readonly task: string;
  readonly run: Pick<Run, "fence" | "remainingMs">;
  readonly machine: Machine;
  settled: boolean;
}

export type Checker = ReturnType<typeof createChecker>;

/**
 * Creates a checker that observes all events and reports violated guarantees.
 *
 * @param forbidsOverlap - Whether runs of different tasks must not overlap.
 * @param isDatabaseReliable - Whether the database keeps acknowledged writes and its clock only moves forward.
 * Otherwise, no lock can be exclusive.
 */
export function createChecker(
  { time, server }: Simulation,
  forbidsOverlap: boolean,
  lockAtLeastForMs: number,
  isDatabaseReliable: boolean,
) {
  const violations: Violation[] = [];
  const successes = new Map<string, { readonly run: string; readonly result: string }>();
  const calls = new Set<Call>();
  const startedAttempts = new Set<string>();
  /** The attempt that each task was running after its latest request. */
  const runningAttempts = new Map<string, string | undefined>();
  let latestStart: { task: string; run: string; at: number } | undefined;
  const fail = (text: string) => void violations.push({ promise: "jobs", at: time.nowMs, ops: [], text });

  server.onCommand((args, reply, inspectionReplies) => {
    const request = parseTaskRequest(args);
    if (!request) return;
    const { task, keys, outcome } = request;
    for (const [i, key] of keys.entries()) if (inspectionReplies[i] === -1) fail(`${key} has no TTL`);
    const record = inspectionReplies.at(-2) as readonly (string | null)[];
    const previousRun = runningAttempts.get(task);
    runningAttempts.set(task, record[0] === "running" ? `${record[1]}.${record[2]}` : undefined);
    if (outcome) {
      const { run } = outcome;
      // An interrupted script returns no response but may have recorded its success.
      const [state, fence, round, result] = record;
      const isSuccessStored =
        state === "succeeded" && `${fence}.${round}` === run && outcome.state === "succeeded";
      const previousSuccess = successes.get(task);
      if (isSuccessStored && previousSuccess && previousSuccess.run !== run && isDatabaseReliable)
        fail(`${task} succeeded twice: ${previousSuccess.run} and ${run}`);
      if (isSuccessStored) successes.set(task, { run, result: result ?? "" });
      else if (/^succeeded/.test(String(inspectionReplies.at(-1))))
        fail(`${task} is listed as succeeded before it has succeeded (${run})`);
      // A withdrawn attempt does not delay others.
      if (outcome.state === "withdrawn" && latestStart?.run === run) latestStart = undefined;
      return;
    }
    const run = `${record[1]}.${record[2]}`;
    if (request.withdrawnCall !== undefined && previousRun === run && record[0] !== "running") {
      if (record[5] !== `${request.withdrawnCall} ${record[1]}` && isDatabaseReliable)
        fail(`${task} (${run}) was withdrawn by a call that has not begun it`);
      if (latestStart?.run === run) latestStart = undefined;
    }
    if (hasLockedAfterSuccess(reply)) fail(`${task} took its lock after it had succeeded`);
    if (!hasBegun(reply) || startedAttempts.has(`${task} ${run}`)) return;
    startedAttempts.add(`${task} ${run}`);
    // Use the stored start time, because this request may be a retry.
    const at = Number(record[4]);
    if (successes.has(task) && isDatabaseReliable) fail(`${task} began again after it had succeeded`);
    const gapMs = Math.abs(at - (latestStart?.at ?? 0));
    if (latestStart && latestStart.task !== task && gapMs < lockAtLeastForMs && isDatabaseReliable)
      fail(`${task} began ${gapMs} ms after ${latestStart.task}, which holds for ${lockAtLeastForMs} ms`);
    latestStart = { task, run, at };
  }, inspectionCommands);

  return {
    violations,
    hasSucceeded: (task: string) => successes.has(task),
    /** Records a call to the job's function. @returns a callback to invoke when the call settles. */
    recordCall(task: string, run: Call["run"], machine: Machine) {
      for (const other of calls) {
        if (other.settled || other.machine.state === "dead" || !(forbidsOverlap || other.task === task))
          continue;
        if (other.run.remainingMs() > 0 && isDatabaseReliable)
          fail(`${task} (${run.fence}) runs beside ${other.task} (${other.run.fence})`);
      }
      if (run.remainingMs() === 0) fail(`${task} was started under an expired lease`);
      const call: Call = { task, run, machine, settled: false };
      calls.add(call);
      return () => {
        call.settled = true;
        calls.delete(call);
      };
    },
    /** Checks the result returned to a delivery. */
    checkResult(task: string, result: unknown) {
      const success = successes.get(task);
      if (isDatabaseReliable && success?.result !== (result === undefined ? "" : JSON.stringify(result)))
        fail(`${task} was reported with the result ${JSON.stringify(result)}, not ${success?.result}`);
    },
    /** Checks a job's history after all its runs finish. */
    checkRunHistory(runs: readonly RunRecord[]) {
      if (!isDatabaseReliable) return;
      for (const { id, occurrence, state } of runs) {
        const succeeded = successes.get(occurrence)?.run === id;
        if (state === "running" || succeeded !== (state === "succeeded"))
          fail(
            `${occurrence} is listed as ${state}, and ${succeeded ? "succeeded" : "did not succeed"} (${id})`,
          );
      }
    },
    fail,
  };
}
