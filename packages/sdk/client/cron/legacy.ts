// Fallbacks for older services, which reject fields and values they don't recognize.

import { hasCode } from "../../core/errors.ts";
import type { BeginAsk, BeginReply, FinishAsk, FinishReply } from "../../cron/index.ts";
import { TASK_LIMITS } from "../../runs/limits-and-validation.ts";

/**
 * If the service rejects the request, retries without `missedAfterMs`. Dropping that field is safe because it only
 * affects the job's status. The platform adapters set it by default.
 */
export function beginWithFallback(
  request: BeginAsk,
  send: (request: BeginAsk) => Promise<BeginReply>,
): Promise<BeginReply> {
  const { missedAfterMs, ...legacyRequest } = request;
  return send(request).catch(fallbackOnRejection(missedAfterMs !== undefined, () => send(legacyRequest)));
}

/**
 * If the service rejects the request, retries with `keepForMs` raised to a positive value. The oldest services also
 * reject `resultTypes`, so the last retry omits it. Recording success matters more than either field, because the job
 * runs again if its success isn't recorded.
 */
export function finishWithFallback(
  request: FinishAsk,
  send: (request: FinishAsk) => Promise<FinishReply>,
): Promise<FinishReply> {
  const { resultTypes, ...legacyRequest } = request;
  const keepForMs = Math.max(request.keepForMs, TASK_LIMITS.keepForMs.min);
  return send(request)
    .catch(fallbackOnRejection(keepForMs !== request.keepForMs, () => send({ ...request, keepForMs })))
    .catch(fallbackOnRejection(resultTypes !== undefined, () => send({ ...legacyRequest, keepForMs })));
}

function fallbackOnRejection<Reply>(hasFallback: boolean, sendFallback: () => Promise<Reply>) {
  return (error: unknown): Promise<Reply> => {
    if (hasFallback && hasCode(error, "invalid-argument")) return sendFallback();
    throw error;
  };
}
