import { findMissingValues } from "../../once/missing-value.ts";
import { answerJson } from "./answers.ts";

// Which job a request is for, if one route serves several.

type Found = string | null | undefined;

/** The name of a route's job, or a function that finds it in the route's arguments. */
export type JobName<Args extends unknown[]> = string | ((...args: Args) => Found | Promise<Found>);

/** Returns `undefined` if the request names no job. With a name such as `cron:null`, all those would be one job. */
export async function findJobName<Args extends unknown[]>(
  name: JobName<Args>,
  args: Args,
): Promise<string | undefined> {
  if (typeof name !== "function") return name;
  const found = await name(...args);
  const isName = typeof found === "string" && found.trim() !== "" && findMissingValues(found).length === 0;
  return isName ? found : undefined;
}

/** Answers a request that has the secret, but no job. The handler is not called, since no lock would protect its work. */
export function refuseNameless(maker: string): Response {
  const detail =
    `${maker} ran nothing, since the function that names the job returned no text, or one made from undefined or ` +
    "null. Check the path and the query that the scheduler calls, and that the function knows this task.";
  console.error(`holdfast: ${detail}`);
  return answerJson(400, { outcome: "error", code: "invalid-argument", detail });
}
