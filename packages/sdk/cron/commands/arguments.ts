import type { RunDetails } from "../../runs/commands/replies.ts";
import type { BeginAsk, FinishAsk, Task } from "../../runs/commands/task-commands.ts";
import { listedForMs } from "../schedule/retention.ts";

export type Occurrence = Extract<Task, { job: string }>;

/** ARGV for `begin.lua`. */
export function beginArguments(ask: BeginAsk): (string | number)[] {
  const task = ask.task as Occurrence;
  return [
    ask.fence,
    ask.round,
    ask.lock,
    ask.attempts,
    ask.lockAtMostForMs,
    ask.lockAtLeastForMs,
    ask.keepForMs,
    ask.scheduledAt ?? "-",
    ask.schedule ?? "",
    ask.timeZone ?? "",
    encodeDetails(task, ask.host, ask.metadata, null),
    ask.fingerprint,
    ask.id,
    ...[ask.held, ask.ends.running, ask.ends.busy].map(Number),
    task.occurrence,
    listedForMs(ask),
    ask.missedAfterMs ?? 0,
  ];
}

/** ARGV for `finish.lua`. */
export function finishArguments(ask: FinishAsk): (string | number)[] {
  const task = ask.task as Occurrence;
  return [
    ask.fence,
    ask.round,
    ask.state,
    ask.result ?? "",
    Number(ask.remembered),
    ask.error ?? "",
    ask.keepForMs,
    encodeDetails(task, ask.host, ask.metadata, ask.error),
    ask.lockAtMostForMs,
    ask.resultTypes ?? "",
  ];
}

function encodeDetails(
  task: Occurrence,
  host: string | null,
  metadata: RunDetails["metadata"],
  error: string | null,
): string {
  return JSON.stringify({
    occurrence: task.occurrence,
    ...(host !== null && { host }),
    ...(metadata !== null && { metadata }),
    ...(error !== null && { error }),
  });
}
