import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import type { RunningWorker } from "../support/workerd.ts";
import {
  bundleWorker,
  OLDEST_COMPATIBILITY_DATE,
  OLDEST_WRANGLER,
  startOldestWorkerd,
} from "./oldest-wrangler.ts";

const TOKEN = "oldest-token";
/** Selects the original behavior of every compatibility flag, like a Worker that was uploaded without a date. */
const EARLIEST_DATE = "2021-11-02";
/** The date of this workerd version. With it, `Request` has `cache` but rejects "no-store". */
const LATEST_DATE = "2024-07-18";

let code: string;
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
  code = await bundleWorker(join(import.meta.dirname, "hosts/oldest-worker.ts"));
}, 120_000);
afterAll(() => gateway.close());

describe.each([EARLIEST_DATE, OLDEST_COMPATIBILITY_DATE, LATEST_DATE])(
  "the oldest supported wrangler with compatibility date %s",
  { timeout: 60_000 },
  (date) => {
    let worker: RunningWorker;
    beforeAll(async () => {
      const env = { UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN };
      worker = await startOldestWorkerd(code, date, env);
    }, 120_000);
    afterAll(() => worker.stop());
    const call = async (name: string) => (await fetch(`${worker.url}/${name}`)).json();

    it.each([
      ["locks", [1, 2]],
      ["upstashStore", [1, 2]],
      ["lockService", [1, 2]],
      ["signal", [false, true, "lost"]],
      ["isFirst", [true, false]],
      ["once", 1],
      ["idempotent", 1],
      ["cloudflareCron", 1],
    ])("%s works", async (name, expected) => {
      expect(await call(name)).toEqual(expected);
    });

    it("lockedResponse works, or names the required compatibility flag if the date is too old", async () => {
      const needsFlag = { error: expect.stringContaining("streams_enable_constructors compatibility flag") };
      expect(await call("lockedResponse")).toEqual(date < OLDEST_COMPATIBILITY_DATE ? needsFlag : "body");
    });

    it("durableObjectStore fails with an error that says to upgrade wrangler", async () => {
      expect(await call("durableObjectStore")).toEqual({
        error: expect.stringMatching(/SQLite storage.*upgrade wrangler/),
      });
    });
  },
);

it("the Cloudflare Workers guide states the oldest tested wrangler version and compatibility date", () => {
  const page = readFileSync(
    new URL("../../docs/start/platforms/cloudflare-worker.md", import.meta.url),
    "utf8",
  );
  expect(page).toContain(`wrangler ${OLDEST_WRANGLER}`);
  expect(page).toContain(OLDEST_COMPATIBILITY_DATE);
});
