import { createOnce } from "holdfast/once";
import { workerOfCall } from "./worker.ts";

export default workerOfCall(async (key, env, ctx) => {
  const once = createOnce({ env, waitUntil: (work) => ctx.waitUntil(work) });
  return (await once(key, () => "result")).outcome === "ran";
});
