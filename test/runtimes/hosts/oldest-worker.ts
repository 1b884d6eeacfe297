import { Redis } from "@upstash/redis/cloudflare";
import { createLocks, type Locks, lockedResponse } from "holdfast";
import { createClient } from "holdfast/client";
import { cloudflareCron } from "holdfast/cron/platforms";
import { durableObjectStore, type HoldfastBinding } from "holdfast/durable-object";
import { isFirst } from "holdfast/first";
import { lockService } from "holdfast/hono";
import { idempotent } from "holdfast/idempotency";
import { createOnce } from "holdfast/once";
import { upstashStore } from "holdfast/upstash";

// A Worker that runs the call named by the request's path, and returns its result or error as JSON.

export { HoldfastObject } from "holdfast/durable-object";

interface Env {
  readonly UPSTASH_REDIS_REST_URL: string;
  readonly UPSTASH_REDIS_REST_TOKEN: string;
  readonly HOLDFAST: HoldfastBinding;
}

interface Context {
  waitUntil(promise: Promise<unknown>): void;
}

function callsOf(env: Env, ctx: Context): Record<string, () => Promise<unknown>> {
  const waitUntil = (promise: Promise<unknown>) => ctx.waitUntil(promise);
  const redis = { url: env.UPSTASH_REDIS_REST_URL, token: env.UPSTASH_REDIS_REST_TOKEN };
  const name = crypto.randomUUID();
  const contend = (locks: Pick<Locks, "request">) =>
    Promise.all([1, 2].map((n) => locks.request(name, { waitMs: 30_000 }, () => n)));
  let runs = 0;
  const countRuns = async (call: () => Promise<unknown>) => {
    await call();
    await call();
    return runs;
  };
  return {
    locks: () => contend(createLocks({ env, waitUntil })),
    upstashStore: () => contend(createLocks({ store: upstashStore(new Redis(redis)), waitUntil })),
    durableObjectStore: () => contend(createLocks({ store: durableObjectStore(env.HOLDFAST), waitUntil })),
    async signal() {
      const locks = createLocks({ env, waitUntil });
      const lease = await locks.acquire(name);
      const before = lease.signal.aborted;
      await locks.forceRelease(name, { fence: lease.fence });
      await lease.extend().catch(() => {});
      return [before, lease.signal.aborted, lease.signal.reason.code];
    },
    isFirst: async () => [
      await isFirst(name, { env, forMs: 60_000 }),
      await isFirst(name, { env, forMs: 60_000 }),
    ],
    once: () => countRuns(() => createOnce({ env, waitUntil })(name, () => ++runs)),
    idempotent() {
      const handler = idempotent((_request: Request, _env: Env, _ctx: Context) => Response.json(++runs), {
        scope: () => "ada",
      });
      const init = { method: "POST", headers: { "idempotency-key": name, authorization: "Bearer ada" } };
      return countRuns(async () =>
        (await handler(new Request("https://shop.invalid", init), env, ctx)).text(),
      );
    },
    cloudflareCron() {
      const trigger = { cron: "0 3 * * *", scheduledTime: Date.now(), noRetry() {} };
      return countRuns(() => cloudflareCron(name, () => ++runs)(trigger, env, ctx));
    },
    async lockedResponse() {
      return (await lockedResponse(createLocks({ env, waitUntil }), name, () => new Response("body"))).text();
    },
    lockService() {
      const token = "k".repeat(32);
      const service = lockService({ redis, operatorKey: token, allowedOrigins: ["https://app.invalid"] });
      const send: typeof fetch = async (url, init) =>
        service.fetch(new Request(url, init), env, ctx as never);
      return contend(createClient({ url: "https://locks.invalid", token, fetch: send, waitUntil }));
    },
  };
}

export default {
  async fetch(request: Request, env: Env, ctx: Context): Promise<Response> {
    try {
      return Response.json(await callsOf(env, ctx)[new URL(request.url).pathname.slice(1)]?.());
    } catch (error) {
      return Response.json({ error: String(error) });
    }
  },
};
