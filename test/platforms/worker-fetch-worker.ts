import { type ExecutionContext, Hono } from "hono";
import { Redlock } from "../../packages/sdk/compat/redlock/index.ts";
import { createLocks, LockLostError, lockedResponse } from "../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { idempotent, idempotentRun } from "../../packages/sdk/http/index.ts";

// Calls `fetch` inside each API. The path is /<call>/<key>/<path at the origin>.

interface Env {
  readonly ORIGIN_URL: string;
}

/** Short, so that a renewal soon finds the lock lost. */
const TTL_MS = 3000;

function createCalls(request: Request, env: Env, ctx: ExecutionContext, key: string, url: string) {
  const options = { env, waitUntil: (work: Promise<unknown>) => ctx.waitUntil(work) };
  const locks = createLocks(options);
  const ttl = { ttlMs: TTL_MS };
  const scope = () => "ann";
  const work = ({ signal }: { readonly signal?: AbortSignal } = {}) => fetch(url, { signal: signal ?? null });
  return {
    request: () => locks.request(key, ttl, work),
    lockedResponse: () => lockedResponse(locks, key, ttl, work),
    using: () => new Redlock([locks]).using([key], TTL_MS, (signal) => work({ signal })),
    once: async () => (await createOnce(options)(key, work, ttl)).result,
    async job() {
      const run = await createCron(options).run({ job: key, occurrence: "1", ...ttl }, work);
      if (run.outcome === "failed") throw run.error;
      return new Response(run.outcome);
    },
    idempotent: () =>
      idempotent((request: Request) => work(idempotentRun(request)), { ...options, ...ttl, scope })(request),
    idempotency: () => new Hono().post("*", idempotency({ scope }), () => work()).fetch(request, env, ctx),
  };
}

export type CallName = keyof ReturnType<typeof createCalls>;

export default {
  async fetch(request: Request, env: Env, ctx: ExecutionContext): Promise<Response> {
    const [, call, key = "", path] = new URL(request.url).pathname.split("/");
    try {
      return await createCalls(request, env, ctx, key, `${env.ORIGIN_URL}/${path}`)[call as CallName]();
    } catch (error) {
      return new Response(error instanceof LockLostError ? `LockLostError ${error.code}` : String(error));
    }
  },
};
