import service from "../../../../apps/worker/src/index.ts";
import { createSingleCallWorker } from "./create-worker.ts";

// The Worker that `holdfast init` writes. Each call is one acquire with an API key.

export default createSingleCallWorker(async (name, env, ctx) => {
  const request = new Request(`https://locks.example/v1/locks/bench-${name}/acquire`, {
    method: "POST",
    headers: { authorization: `Bearer ${env.apiKey}`, "content-type": "application/json" },
    body: "{}",
  });
  return (await service.fetch(request, env, ctx as never)).ok;
});
