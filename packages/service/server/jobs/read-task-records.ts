import type { CronCommands } from "@holdfast/sdk/cron";
import { mayBeRequestKey, summarizeResponse } from "@holdfast/sdk/internal";
import { canReadResults } from "../accounts/permissions.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import type { Principal } from "../options/options.ts";
import { missingScope } from "../problem-response.ts";

type ReadTaskRecords = CronCommands["look"];

/** Takes the place of a result that isn't a response, so that the caller can tell that one is stored. */
const HIDDEN_RESULT = { redacted: true };

/**
 * Reads the records for one job or `once` key. This is the only way for a principal with `locks:read` to reach a result,
 * which can be an access token or a customer's response.
 *
 * A request for an idempotent request's details without results gets an outline of the response. The dashboard uses it
 * to show what a retry would receive, without loading the response.
 *
 * @throws Problem `forbidden` if the principal can't read results. Omitting them would look as if none were stored.
 */
export async function readRecordsForPrincipal(
  principal: Principal,
  commands: CronCommands,
  request: Parameters<ReadTaskRecords>[0],
): ReturnType<ReadTaskRecords> {
  if (request.results && !canReadResults(principal))
    throw missingScope(
      "locks:acquire",
      "To read stored results, your key also needs locks:acquire or locks:admin.",
    );
  const idempotentRequestKey = request.tasks
    .flatMap((task) => ("once" in task ? task.once : []))
    .find(mayBeRequestKey);
  if (idempotentRequestKey === undefined || request.results || !request.details)
    return commands.look(request, timeLimits());

  const reply = await commands.look({ ...request, results: true }, timeLimits());
  // Replace the result regardless of the record's state, because the record may still hold an earlier attempt's result.
  const records = reply.records.map((taskRecord) => {
    if (!taskRecord || taskRecord.result === null) return taskRecord;
    const outline = summarizeResponse(idempotentRequestKey, taskRecord.result) ?? HIDDEN_RESULT;
    return { ...taskRecord, result: JSON.stringify(outline) };
  });
  return { ...reply, records };
}
