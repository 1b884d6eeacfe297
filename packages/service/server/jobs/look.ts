import type { CronCommands } from "@holdfast/sdk/cron";
import { mayBeRequestKey, outlineOf } from "@holdfast/sdk/internal";
import { mayReadResponses } from "../accounts/rights.ts";
import { timeLimits } from "../instance/limits.ts";
import type { Principal } from "../options/options.ts";

type Look = CronCommands["look"];

/**
 * Reads the records of one job or one key of `once`. This is the only way from `locks:read` to a result, so here a
 * customer's stored response is replaced by its outline. Details include that outline, so that the dashboard can say
 * what a retry gets without loading the response.
 */
export async function lookAs(
  principal: Principal,
  commands: CronCommands,
  ask: Parameters<Look>[0],
): ReturnType<Look> {
  const key = ask.tasks.flatMap((task) => ("once" in task ? task.once : [])).find(mayBeRequestKey);
  const getsOutline = ask.results ? !mayReadResponses(principal) : ask.details;
  if (key === undefined || !getsOutline) return commands.look(ask, timeLimits());

  const found = await commands.look({ ...ask, results: true }, timeLimits());
  // In every state, since a record may still have the result of an earlier attempt.
  const records = found.records.map((record) => {
    if (!record) return record;
    const outline = outlineOf(key, record.result);
    if (outline) return { ...record, result: JSON.stringify(outline) };
    return ask.results ? record : { ...record, result: null };
  });
  return { ...found, records };
}
