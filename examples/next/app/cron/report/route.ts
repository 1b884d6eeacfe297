import { vercelCron } from "holdfast/cron/platforms";

export const GET = vercelCron("report", async ({ occurrence, signal }) => {
  // The work. `signal` aborts if the lease is lost or the run takes too long, since another run may then begin.
  const answer = await fetch(`${process.env.REPORTS_URL}`, { method: "POST", body: occurrence, signal });
  if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
});

// Vercel Schedules send a POST, the older cron jobs a GET.
export const POST = GET;
