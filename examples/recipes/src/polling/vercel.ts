// A polling route for the Vercel schedule `* * * * *`. `isFirst` skips duplicates at a fraction of `withVercelCron`'s
// cost, but it doesn't keep a history, retry failed work, or prevent overlapping runs. On a preview, it
// rejects until you set a namespace.
import { carriesSecret } from "holdfast/cron/platforms";
import { isFirst } from "holdfast/first";

export async function GET(request: Request) {
  // If CRON_SECRET isn't set, this rejects every request.
  if (!(await carriesSecret(request, process.env.CRON_SECRET))) return new Response(null, { status: 401 });

  // Polls that share a key skip each other's runs, so replace `poll` with a unique key for each route, task, and tenant.
  // Don't put the current minute in it, or a delivery at 12:00:58 and its duplicate at 12:01:03 would both run. Set
  // `forMs` to half the interval. Any delivery within that time is skipped, so a very late run can suppress the next one.
  const shouldRun = await isFirst("poll", { forMs: 30_000 }).catch((error) => {
    if (error.code !== "unavailable" && error.code !== "refused") throw error;
    console.error(error);
    // Run anyway if the database is down or its quota is exceeded. Remove this `catch` if a duplicate run is worse than
    // a missed one.
    return true;
  });
  if (!shouldRun) return Response.json({ ran: false });
  const { ok } = await fetch(`${process.env.POLL_URL}`, { method: "POST" });
  return Response.json({ ran: true }, { status: ok ? 200 : 500 });
}
