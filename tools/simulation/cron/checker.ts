import type { Violation } from "../../../packages/dev/testing/history/index.ts";
import type { Machine, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import type { Run, RunRecord } from "../../../packages/sdk/cron/index.ts";
import { hasBegun, hasLockedInVain, inspections, taskRequest } from "./requests.ts";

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
 * @param alone - Whether runs of different tasks must not overlap.
 * @param strict - Whether the database keeps acknowledged writes and its clock only moves forward. Otherwise, no lock
 * can be exclusive.
 */
export function createChecker(
  { time, server }: Simulation,
  alone: boolean,
  lockAtLeastForMs: number,
  strict: boolean,
) {
  const violations: Violation[] = [];
  const successes = new Map<string, { readonly run: string; readonly result: string }>();
  const calls = new Set<Call>();
  const began = new Set<string>();
  /** The attempt that each task was running after its latest request. */
  const running = new Map<string, string | undefined>();
  let latest: { task: string; run: string; at: number } | undefined;
  const fail = (text: string) => void violations.push({ promise: "jobs", at: time.nowMs, ops: [], text });

  server.onCommand((args, reply, seen) => {
    const request = taskRequest(args);
    if (!request) return;
    const { task, keys, ending } = request;
    for (const [i, key] of keys.entries()) if (seen[i] === -1) fail(`${key} has no TTL`);
    const record = seen.at(-2) as readonly (string | null)[];
    const wasRunning = running.get(task);
    running.set(task, record[0] === "running" ? `${record[1]}.${record[2]}` : undefined);
    if (ending) {
      const { run } = ending;
      // An interrupted script returns no response but may have recorded its success.
      const [state, fence, round, result] = record;
      const stands = state === "succeeded" && `${fence}.${round}` === run && ending.state === "succeeded";
      const known = successes.get(task);
      if (stands && known && known.run !== run && strict)
        fail(`${task} succeeded twice: ${known.run} and ${run}`);
      if (stands) successes.set(task, { run, result: result ?? "" });
      else if (/^succeeded/.test(String(seen.at(-1))))
        fail(`${task} is listed as succeeded before it has succeeded (${run})`);
      // A withdrawn attempt does not delay others.
      if (ending.state === "withdrawn" && latest?.run === run) latest = undefined;
      return;
    }
    const run = `${record[1]}.${record[2]}`;
    if (request.withdrawnCall !== undefined && wasRunning === run && record[0] !== "running") {
      if (record[5] !== `${request.withdrawnCall} ${record[1]}` && strict)
        fail(`${task} (${run}) was withdrawn by a call that has not begun it`);
      if (latest?.run === run) latest = undefined;
    }
    if (hasLockedInVain(reply)) fail(`${task} took its lock after it had succeeded`);
    if (!hasBegun(reply) || began.has(`${task} ${run}`)) return;
    began.add(`${task} ${run}`);
    // Use the stored start time, because this request may be a retry.
    const at = Number(record[4]);
    if (successes.has(task) && strict) fail(`${task} began again after it had succeeded`);
    const apartMs = Math.abs(at - (latest?.at ?? 0));
    if (latest && latest.task !== task && apartMs < lockAtLeastForMs && strict)
      fail(`${task} began ${apartMs} ms after ${latest.task}, which holds for ${lockAtLeastForMs} ms`);
    latest = { task, run, at };
  }, inspections);

  return {
    violations,
    hasSucceeded: (task: string) => successes.has(task),
    /** Records a call to the job's function. @returns a callback to invoke when the call settles. */
    called(task: string, run: Call["run"], machine: Machine) {
      for (const other of calls) {
        if (other.settled || other.machine.state === "dead" || !(alone || other.task === task)) continue;
        if (other.run.remainingMs() > 0 && strict)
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
    told(task: string, result: unknown) {
      const success = successes.get(task);
      if (strict && success?.result !== (result === undefined ? "" : JSON.stringify(result)))
        fail(`${task} was reported with the result ${JSON.stringify(result)}, not ${success?.result}`);
    },
    /** Checks a job's history after all its runs finish. */
    listed(runs: readonly RunRecord[]) {
      if (!strict) return;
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
