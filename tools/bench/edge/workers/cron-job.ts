import { cloudflareCron } from "holdfast/cron/platforms";
import { createSingleCallWorker } from "./create-worker.ts";

let runs = 0;
const scheduled = cloudflareCron("poll", () => runs++);

// Each call simulates a different minute's Cron Trigger. It arrives as a request so it's measured like the other calls.
export default createSingleCallWorker(async (minute, env, ctx) => {
  const before = runs;
  await scheduled({ cron: "* * * * *", scheduledTime: Number(minute) * 60_000 }, env, ctx);
  return runs > before;
});
