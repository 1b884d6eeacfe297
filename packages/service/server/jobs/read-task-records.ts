import type { CronCommands } from "@holdfast/sdk/cron";
import { mayBeRequestKey, summarizeResponse } from "@holdfast/sdk/internal";
import { canReadResponses } from "../accounts/permissions.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import type { Principal } from "../options/options.ts";

type ReadTaskRecords = CronCommands["look"];

/**
 * Reads the records for one job or `once` key.
 *
 * A record's result can be a customer's stored response, and this function is the only way for a principal with
 * `locks:read` to reach one. A principal that isn't allowed to read responses gets an outline of the response instead.
 *
 * A request for details without results also gets the outline. The dashboard uses it to show what a retry would
 * receive, without loading the response.
 */
export async function readRecordsForPrincipal(
  principal: Principal,
  commands: CronCommands,
  request: Parameters<ReadTaskRecords>[0],
): ReturnType<ReadTaskRecords> {
  const idempotentRequestKey = request.tasks
    .flatMap((task) => ("once" in task ? task.once : []))
    .find(mayBeRequestKey);
  const shouldSummarizeResponse = request.results ? !canReadResponses(principal) : request.details;
  if (idempotentRequestKey === undefined || !shouldSummarizeResponse)
    return commands.look(request, timeLimits());

  const reply = await commands.look({ ...request, results: true }, timeLimits());
  // Replace the result regardless of the record's state, because the record may still hold an earlier attempt's result.
  const records = reply.records.map((taskRecord) => {
    if (!taskRecord) return taskRecord;
    const responseSummary = summarizeResponse(idempotentRequestKey, taskRecord.result);
    if (responseSummary) return { ...taskRecord, result: JSON.stringify(responseSummary) };
    return request.results ? taskRecord : { ...taskRecord, result: null };
  });
  return { ...reply, records };
}
