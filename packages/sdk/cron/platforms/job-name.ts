import { findMissingValue } from "../../once/detect-undefined-in-keys.ts";
import { jsonResponse } from "./outcome-to-http-response.ts";

type MaybeJobName = string | null | undefined;

/** A route's job name, or a function that derives it from the route's arguments. */
export type JobName<Args extends unknown[]> =
  string | ((...args: Args) => MaybeJobName | Promise<MaybeJobName>);

/** Names like `cron:null` count as missing, because they would merge unrelated requests into one job. */
export async function findJobName<Args extends unknown[]>(
  name: JobName<Args>,
  args: Args,
): Promise<string | undefined> {
  if (typeof name !== "function") return name;
  const resolvedName = await name(...args);
  const isValidName =
    typeof resolvedName === "string" &&
    resolvedName.trim() !== "" &&
    findMissingValue(resolvedName.trim()) === undefined;
  return isValidName ? resolvedName : undefined;
}

/** The handler isn't called, because no lock would protect it. */
export function missingNameResponse(apiName: string): Response {
  const detail =
    `${apiName} ran nothing because the job name function returned no name, or one built from a missing value, ` +
    'such as "undefined". Check the path and query that the scheduler calls, and make sure the function handles this job.';
  console.error(`holdfast: ${detail}`);
  return jsonResponse(400, { outcome: "error", code: "invalid-argument", detail });
}
