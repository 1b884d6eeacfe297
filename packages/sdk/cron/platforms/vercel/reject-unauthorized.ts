// Only `CRON_SECRET` authorizes a request to start a job, because anyone can send Vercel's other headers.

const FUNCTION_TARGET_HINT =
  'A Vercel schedule with a "function" target never sends CRON_SECRET. Give the schedule a "path" instead, or call ' +
  "cron.run with fromVercel inside handleSchedule.";

/** The reason for the rejection is only logged, because the caller could be anyone. */
export function rejectUnauthorized(apiName: string, headers: Headers, secrets: readonly string[]): Response {
  if (secrets.length === 0)
    console.error(
      `holdfast: ${apiName} refuses every request because CRON_SECRET isn't set. Set it in the project's environment ` +
        "variables to 16 or more random characters; Vercel then sends it with each run. If your framework keeps .env " +
        "out of process.env, as SvelteKit and Astro do in development, pass its variables as the env option. " +
        FUNCTION_TARGET_HINT,
    );
  else if (headers.has("authorization"))
    console.warn(`holdfast: ${apiName} refused a request whose bearer token doesn't match CRON_SECRET.`);
  else
    console.warn(
      `holdfast: ${apiName} refused a request without an Authorization header. ${FUNCTION_TARGET_HINT}`,
    );
  return new Response("unauthorized", { status: 401, headers: { "www-authenticate": "Bearer" } });
}
