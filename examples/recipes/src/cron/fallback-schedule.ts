// A route that's called at 02:00, and again at 04:00 in case the first trigger is dropped. Both calls pass the 02:00
// schedule, so the second only runs the job if the first didn't succeed. `missedAfterMs` must exceed the gap between them.
import { createCron } from "holdfast/cron";
import { answerFor, carriesSecret } from "holdfast/cron/platforms";

const digest = { job: "digest", schedule: "0 2 * * *", timeZone: "UTC", missedAfterMs: 3 * 3_600_000 };

export async function GET(request: Request) {
  if (!(await carriesSecret(request, process.env.CRON_SECRET))) return new Response(null, { status: 401 });
  const outcome = await createCron().run({ ...digest, throwOnFailure: false }, async () => {
    const { ok, status } = await fetch(`${process.env.API_URL}/digest`, { method: "POST" });
    if (!ok) throw new Error(`the digest was rejected: ${status}`);
  });
  if ("error" in outcome) console.error(outcome.error);
  return answerFor(outcome);
}
