import { withQStash } from "holdfast/cron/platforms";

export const POST = withQStash(
  "send-report",
  async (request) => {
    const body = await request.text();
    const { signal } = request.run;
    const { ok } = await fetch(`${process.env.REPORTS_URL}`, { method: "POST", body, signal });
    return Response.json({ sent: ok }, { status: ok ? 200 : 500 });
  },
  { overlap: "queue" },
);
