import type { CronCommands } from "@holdfast/sdk/cron";
import { mayBeRequestKey, outlineOf } from "@holdfast/sdk/internal";
import { mayReadResponses } from "../accounts/permissions.ts";
import { timeLimits } from "../instance/limits.ts";
import type { Principal } from "../options/options.ts";

type Look = CronCommands["look"];

/**
 * Reads the records for one job or `once` key.
 *
 * A record's result can be a customer's stored response, and this function is the only way for a principal with
 * `locks:read` to reach one. A principal that isn't allowed to read responses gets an outline of the response instead.
 *
 * A request for details without results also gets the outline. The dashboard uses it to show what a retry would
 * receive, without loading the response.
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
  // Replace the result regardless of the record's state, because the record may still hold an earlier attempt's result.
  const records = found.records.map((record) => {
    if (!record) return record;
    const outline = outlineOf(key, record.result);
    if (outline) return { ...record, result: JSON.stringify(outline) };
    return ask.results ? record : { ...record, result: null };
  });
  return { ...found, records };
}
