// A Worker with two Cron Triggers. Each has its own job, so the slow one never blocks the fast one. Copy each `schedule`
// from wrangler.jsonc unchanged, and put the job's own options next to it.
import { cloudflareCron } from "holdfast/cron/platforms";

interface Env {
  readonly DB: D1Database;
}

const endSessions = (env: Env) => env.DB.exec("DELETE FROM sessions WHERE expires < unixepoch()");
const addTotals = (env: Env) => env.DB.exec("INSERT INTO totals SELECT date(), count(*) FROM orders");

export default {
  scheduled: cloudflareCron({
    sessions: { schedule: "*/5 * * * *", run: (_run, env: Env) => endSessions(env) },
    totals: { schedule: "0 3 * * *", run: (_run, env: Env) => addTotals(env) },
  }),
} satisfies ExportedHandler<Env>;
