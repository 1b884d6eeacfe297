import { join } from "node:path";
import { brotliCompressSync, deflateSync, gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { TOKEN } from "../support/fixture.ts";
import { type RunningServer, serve } from "../support/http-server.ts";
import { type RunningWorker, startWorkerd } from "../support/workerd.ts";
import type { CallName } from "./worker-fetch-worker.ts";

const ENCODERS: Readonly<Record<string, (text: string) => Buffer>> = {
  gzip: gzipSync,
  deflate: deflateSync,
  br: brotliCompressSync,
};

let gateway: Gateway;
let origin: RunningServer;
let code: string;

async function forceReleaseEveryLock(): Promise<void> {
  const admin = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
  for (const { name } of (await admin.list()).locks) await admin.forceRelease(name);
}

beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
  origin = await serve(({ url = "" }, response) => {
    const encoding = url.slice(1);
    const body = ENCODERS[encoding]?.(`paid ${crypto.randomUUID()}`);
    if (body)
      response.writeHead(200, { "content-encoding": encoding, "content-length": body.length }).end(body);
    else void forceReleaseEveryLock();
  });
  code = await bundleApp(join(import.meta.dirname, "worker-fetch-worker.ts"));
});
afterAll(async () => {
  await origin?.stop();
  await gateway?.close();
});

// `fetch` decodes Brotli from 2024-04-29, and keeps an abort reason's name and code from 2026-04-21.
describe.each(["2022-11-30", "2026-04-21"])(
  "fetch in a Worker with compatibility date %s",
  (compatibilityDate) => {
    let worker: RunningWorker;

    beforeAll(async () => {
      worker = await startWorkerd({
        name: "app",
        modules: new Map([["index.js", code]]),
        compatibility: { compatibilityDate, compatibilityFlags: [] },
        env: { UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN, ORIGIN_URL: origin.url },
      });
    });
    afterAll(() => worker?.stop());

    async function post(call: CallName, key: string, originPath: string): Promise<string> {
      const init = {
        method: "POST",
        headers: { "idempotency-key": key, "accept-encoding": "gzip, deflate, br" },
      };
      return (await fetch(`${worker.url}/${call}/${key}/${originPath}`, init)).text();
    }

    it.each<CallName>(["request", "lockedResponse", "using", "once", "job", "idempotent"])(
      "%s fails with the original LockLostError if losing the lock aborts a fetch",
      async (call) => {
        expect(await post(call, crypto.randomUUID(), "lose-the-lock")).toBe("LockLostError lost");
      },
    );

    describe.each<CallName>(["once", "idempotent", "idempotency"])("%s", (call) => {
      it.each(Object.keys(ENCODERS))(
        "replays a readable body if the response was compressed with %s",
        async (encoding) => {
          const key = crypto.randomUUID();
          const firstBody = await post(call, key, encoding);
          expect(firstBody).toMatch(/^paid /);
          expect(await post(call, key, encoding)).toBe(firstBody);
        },
      );
    });
  },
);
