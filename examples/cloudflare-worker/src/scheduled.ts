import { cloudflareCron } from "holdfast/cron/platforms";

interface Env {
  readonly REPORTS_URL: string;
}

export default {
  scheduled: cloudflareCron("report", async ({ occurrence, signal }, env: Env) => {
    // The work. `signal` aborts if the lease is lost or the run takes too long, since another run may then begin.
    const answer = await fetch(env.REPORTS_URL, { method: "POST", body: occurrence, signal });
    if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
  }),
} satisfies ExportedHandler<Env>;
