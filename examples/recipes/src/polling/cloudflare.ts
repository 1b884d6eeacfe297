// A polling job for a Cron Trigger. `isFirst` skips duplicates at a fraction of `cloudflareCron`'s cost, but it doesn't
// retry failed work or stop a slow run from overlapping the next one.
import { isFirst } from "holdfast/first";

interface Env {
  readonly POLL_URL: string;
}

export default {
  async scheduled({ cron, scheduledTime }: { cron: string; scheduledTime: number }, env: Env) {
    // Use `scheduledTime` rather than `Date.now()`, so that a late duplicate gets the same key.
    const minute = Math.floor(scheduledTime / 60_000);
    // Replace `poll` with a prefix that no other Worker on this database uses. If two polls share a key, only one runs.
    const shouldRun = await isFirst(`poll:${cron}:${minute}`, { forMs: 600_000, env }).catch((error) => {
      if (error.code !== "unavailable" && error.code !== "refused") throw error;
      console.error(error);
      // Run anyway if the database is down or its quota is exceeded. Remove this `catch` if a duplicate run is worse
      // than a missed one.
      return true;
    });
    if (!shouldRun) return;
    const { ok, status } = await fetch(env.POLL_URL, { method: "POST" });
    if (!ok) throw new Error(`the poll was rejected: ${status}`);
  },
};
