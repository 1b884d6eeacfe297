import { withVercelCron } from "holdfast/cron/platforms";

export const GET = withVercelCron("report", async () => {
  const answer = await fetch(`${process.env.REPORTS_URL}`, { method: "POST", body: "the daily report" });
  return Response.json({ sent: answer.ok }, { status: answer.ok ? 200 : 500 });
});

// Vercel Schedules send a POST, the older cron jobs a GET.
export const POST = GET;
