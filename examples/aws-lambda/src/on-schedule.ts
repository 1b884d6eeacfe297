import { withEventBridge } from "holdfast/cron/platforms";

const { REPORTS_URL = "" } = process.env;

export const handler = withEventBridge(
  "report",
  async (_event, context) => {
    const { occurrence, signal } = context.run;
    const response = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
    if (!response.ok) throw new Error(`the report was rejected: ${response.status}`);
    return { sent: occurrence };
  },
  // Stop waiting when the next run is due, so invocations don't pile up.
  { schedule: "rate(5 minutes)" },
);
