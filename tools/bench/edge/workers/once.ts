import { createOnce } from "holdfast/once";
import { createSingleCallWorker } from "./create-worker.ts";

export default createSingleCallWorker(async (key, env, ctx) => {
  const once = createOnce({ env, waitUntil: (promise) => ctx.waitUntil(promise) });
  return (await once(key, () => "result")).outcome === "ran";
});
