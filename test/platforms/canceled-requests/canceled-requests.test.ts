import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { KEY, REDIS_TOKEN, type RunningService, startService } from "../../client/start-lock-service.ts";
import { bundleApp } from "../../support/bundle-app.ts";
import { type RunningServer, serve } from "../../support/http-server.ts";
import { type RunningWorker, startWorkerd, workerdVersion } from "../../support/workerd.ts";
import type { AppVariables } from "./app-worker.ts";
import { CALLS, PHASES } from "./calls.ts";
import { callWithoutCanceling, cancelAndCallAgain, receiveSteps } from "./scenario.ts";

const OLDEST = { date: "2022-11-30", flags: [] };
const NEWEST = {
  date: workerdVersion().replace(/^\d+\.(\d{4})(\d\d)(\d\d).*/, "$1-$2-$3"),
  flags: ["enable_request_signal"],
};
const SETUPS = (["Redis", "a Durable Object"] as const).flatMap((store) =>
  (["per-request", "module-level"] as const).flatMap((clients) =>
    [OLDEST, NEWEST].map(({ date, flags }) => [store, clients, date, flags] as const),
  ),
);

let service: RunningService;
let steps: RunningServer;
let appCode: string;
let visitorCode: string;

beforeAll(async () => {
  service = await startService();
  steps = await serve(receiveSteps);
  appCode = await bundleApp(join(import.meta.dirname, "app-worker.ts"));
  visitorCode = await bundleApp(join(import.meta.dirname, "visitor-worker.ts"));
});
afterAll(async () => {
  await steps?.stop();
  await service?.[Symbol.asyncDispose]();
});

describe.each(SETUPS)(
  "a Worker on %s with %s clients and compatibility date %s",
  (store, clients, date, flags) => {
    const calls = Object.entries(CALLS).filter(([, { needsRedis }]) => store === "Redis" || !needsRedis);
    let worker: RunningWorker;
    const urls = () => ({ worker: worker.url, steps: steps.url });

    beforeAll(async () => {
      const variables = {
        STORE: store,
        CLIENTS: clients,
        GATEWAY_URL: service.gateway.url,
        TOKEN: REDIS_TOKEN,
        SERVICE_URL: service.url,
        KEY,
      } satisfies AppVariables;
      worker = await startWorkerd({
        name: "visitor",
        modules: new Map([["index.js", visitorCode]]),
        compatibility: { compatibilityDate: NEWEST.date, compatibilityFlags: [] },
        services: {
          APP: {
            name: "app",
            modules: new Map([["index.js", appCode]]),
            compatibility: { compatibilityDate: date, compatibilityFlags: ["nodejs_als", ...flags] },
            durableObject: { binding: "HOLDFAST", exportName: "HoldfastObject" },
            env: variables,
          },
        },
      });
      // This loads the scripts, so that a call's first reply is the one that grants the lock.
      for (const [call] of calls) expect(await callWithoutCanceling(urls(), call), call).toBe("served");
    });
    afterAll(() => worker?.stop());

    it.each(PHASES)(
      "serves the next caller without overlapping or repeating work if a request is canceled %s",
      async (phase) => {
        const rows = calls.filter(([, { lacks }]) => !lacks?.includes(phase));
        const outcomes = await Promise.all(
          rows.map(async ([call]) => [call, await cancelAndCallAgain(urls(), call, phase).catch(String)]),
        );
        const expected = rows.map(([call, { staysHeld }]) => [
          call,
          staysHeld?.includes(phase) ? "stays held" : "served",
        ]);
        expect(Object.fromEntries(outcomes)).toEqual(Object.fromEntries(expected));
      },
    );
  },
);
