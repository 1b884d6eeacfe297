// Fallbacks for older services, which reject fields and values they don't recognize.

import { hasCode } from "../../core/errors.ts";
import type { BeginAsk, BeginReply, FinishAsk, FinishReply } from "../../cron/index.ts";
import { TASK_LIMITS } from "../../runs/validate.ts";

/**
 * If the service rejects the request, retries without `missedAfterMs`. Dropping that field is safe because it only
 * affects the job's status. The platform adapters set it by default.
 */
export function beginAtAnyService(
  ask: BeginAsk,
  send: (ask: BeginAsk) => Promise<BeginReply>,
): Promise<BeginReply> {
  const { missedAfterMs, ...plain } = ask;
  return send(ask).catch(ifRefused(missedAfterMs !== undefined, () => send(plain)));
}

/**
 * If the service rejects the request, retries with `keepForMs` raised to a positive value. The oldest services also
 * reject `resultTypes`, so the last retry omits it. Recording success matters more than either field, because the job
 * runs again if its success isn't recorded.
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

function ifRefused<Reply>(differs: boolean, sendOther: () => Promise<Reply>) {
  return (error: unknown): Promise<Reply> => {
    if (differs && hasCode(error, "invalid-argument")) return sendOther();
    throw error;
  };
}
