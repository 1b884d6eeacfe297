import { TOKEN } from "../../../support/fixture.ts";
import { work } from "../mock-external-service.ts";
import { callWorker, fireCronTrigger } from "../simulated-callers.ts";
import type { ExcludedSamples, Recipes } from "./recipe-spec.ts";
import {
  asScript,
  insertWorkBefore,
  job,
  keepClientOpen,
  noNamespace,
  once,
  serialized,
  threeDayDedupe,
  workInCallback,
  writesLast,
} from "./recipe-spec.ts";

const twoNamespaces = {
  start: `import { createOnce } from "holdfast/once";
    export const newOnce = createOnce({ namespace: "tenant-1" });
    export const oldOnce = createOnce();`,
};
/** Adds the account that the event is for. */
const callWorkerWithAccount: typeof callWorker = (app, caller) => {
  const body = JSON.stringify({ ...caller.event, account: "acme" });
  return callWorker(
    app,
    Object.create(caller, { request: { value: () => caller.request(undefined, { body }) } }),
  );
};
const useTestDatabase = {
  edits: { '"http://127.0.0.1:8079"': "process.env.UPSTASH_REDIS_REST_URL", "local-token": TOKEN },
};

// biome-ignore format: a line for each recipe
export const recipes: Recipes = {
  "durable-object-worker > cloudflareCron": job(fireCronTrigger, insertWorkBefore('console.log("sending'), noNamespace),
  "durable-object-worker > handleEvent": once(callWorkerWithAccount, insertWorkBefore('console.log("handling'), noNamespace),
  "durable-object-get-locks": serialized((app) => app.getLocks().request("42", work), noNamespace),
  "examples/recipes/src/durable-object/once-in-both.ts": once((app, { id }) => app.onceInBoth(app.newOnce, app.oldOnce, id, work), twoNamespaces, threeDayDedupe, noNamespace),
  "stores-rest-store": serialized(asScript, workInCallback, useTestDatabase),
  "stores-upstash-store": serialized(asScript, workInCallback),
  "stores-ioredis-store": serialized(asScript, workInCallback, keepClientOpen),
  "stores-node-redis-store": serialized(asScript, workInCallback, keepClientOpen),
  "examples/recipes/src/stores/custom-store.ts": serialized(({ locks }) => locks.update("42", () => work().then(() => "new")), useTestDatabase, writesLast),
};

export const excluded: ExcludedSamples = {
  "It only shows what a call answers, and snippets.tools.test.ts runs it.": ["on-call-inspect-key"],
  "It sets something up, and has no work of its own.": [
    "durable-object-binding",
    "durable-object-second-worker",
    "examples/recipes/src/durable-object/location-hint.ts",
    "quorum-create-locks",
    "quorum-found-quorum",
    "replication-acks",
  ],
  "It needs a Durable Object, and is tested in workerd.": ["examples/recipes/src/durable-object/admin.ts"],
};
