import { withQStash } from "holdfast/cron/platforms";

interface Env {
  readonly REPORTS_URL: string;
}

export default {
  fetch: withQStash(
    "report",
    async (request, env: Env) => {
      const { occurrence, signal } = request.run;
      const response = await fetch(env.REPORTS_URL, { method: "POST", body: occurrence, signal });
      if (!response.ok) throw new Error(`the report was rejected: ${response.status}`);
    },
    { overlap: "queue" },
  ),
};
