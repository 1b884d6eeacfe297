// Only for services of earlier builds. They refuse what they do not know, so the request is repeated without it.

import { hasCode } from "../../core/errors.ts";
import type { BeginAsk, BeginReply, FinishAsk, FinishReply } from "../../cron/index.ts";
import { TASK_LIMITS } from "../../runs/check.ts";

/** Begins a run, if necessary without `missedAfterMs`. Platforms set that by default, and only the status depends on it. */
export function beginAtAnyService(
  ask: BeginAsk,
  send: (ask: BeginAsk) => Promise<BeginReply>,
): Promise<BeginReply> {
  const { missedAfterMs, ...plain } = ask;
  return send(ask).catch(ifRefused(missedAfterMs !== undefined, () => send(plain)));
}

/**
 * Finishes a run, if necessary with a `keepForMs` above 0, and at the first services also without `resultTypes`. The
 * success matters more than those: without it, the work is done again.
 */
export function finishAtAnyService(
  ask: FinishAsk,
  send: (ask: FinishAsk) => Promise<FinishReply>,
): Promise<FinishReply> {
  const { resultTypes, ...plain } = ask;
  const keepForMs = Math.max(ask.keepForMs, TASK_LIMITS.keepForMs.min);
  return send(ask)
    .catch(ifRefused(keepForMs !== ask.keepForMs, () => send({ ...ask, keepForMs })))
    .catch(ifRefused(resultTypes !== undefined, () => send({ ...plain, keepForMs })));
}

/** @param differs - Whether the other request differs from the refused one. */
function ifRefused<Reply>(differs: boolean, sendOther: () => Promise<Reply>) {
  return (error: unknown): Promise<Reply> => {
    if (differs && hasCode(error, "invalid-argument")) return sendOther();
    throw error;
  };
}
