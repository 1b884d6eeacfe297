import { cloudflareCron } from "holdfast/cron/platforms";
import { workerOfCall } from "./worker.ts";

let runs = 0;
const scheduled = cloudflareCron("poll", () => runs++);

// Each call is the trigger of another minute. It comes as a request, so that it is measured as the others are.
export default workerOfCall(async (minute, env, ctx) => {
  const before = runs;
  await scheduled({ cron: "* * * * *", scheduledTime: Number(minute) * 60_000 }, env, ctx);
  return runs > before;
});
