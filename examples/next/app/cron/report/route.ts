import { withVercelCron } from "holdfast/cron/platforms";

export const GET = withVercelCron("report", async () => {
  const response = await fetch(`${process.env.REPORTS_URL}`, { method: "POST", body: "the daily report" });
  return Response.json({ sent: response.ok }, { status: response.ok ? 200 : 500 });
});

// Vercel Schedules use POST, and the older Cron Jobs use GET.
export const POST = GET;
