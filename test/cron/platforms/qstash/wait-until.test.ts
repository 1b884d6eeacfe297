import { type Context, Hono } from "hono";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { withQStash } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { KEYS, signedRequest } from "./signed-request.ts";

type WorkerContext = Context["executionCtx"];
type Handler = (ctx: WorkerContext) => Response;
type Worker = (request: Request, env: object, ctx: WorkerContext) => Response | Promise<Response>;

const options = () => ({ store: memoryStore(), overlap: "allow" }) as const;
const WORKERS: Record<string, (handler: Handler) => Worker> = {
  "a fetch handler": (handler) =>
    withQStash("mail", (_request, _env: object, ctx: WorkerContext) => handler(ctx), options()),
  Hono: (handler) =>
    new Hono().post(
      "/api/report",
      withQStash<Context>("mail", (c) => handler(c.executionCtx), options()),
    ).fetch,
};

async function deliver(worker: Worker): Promise<Response> {
  const ctx = { waitUntil: (work: Promise<unknown>) => void work.catch(() => {}) } as WorkerContext;
  const request = await signedRequest("msg_1");
  return Promise.resolve(worker(request, KEYS, ctx)).catch(() => new Response(null, { status: 500 }));
}

beforeEach(() => {
  for (const level of ["info", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

describe.each(Object.entries(WORKERS))("withQStash in a Worker with %s", (_, createWorker) => {
  it("fails the delivery if ctx.waitUntil work fails, and runs the handler again on redelivery", async () => {
    const send = vi.fn(async () => {}).mockRejectedValueOnce(new Error("no email"));
    const worker = createWorker((ctx) => {
      ctx.waitUntil(send());
      return new Response(null, { status: 202 });
    });
    for (const status of [500, 202, 200]) expect((await deliver(worker)).status).toBe(status);
    expect(send).toHaveBeenCalledTimes(2);
  });

  it.each([200, 500])("sends a %i response whose body ctx.waitUntil work writes", async (status) => {
    const worker = createWorker((ctx) => {
      const { readable, writable } = new TransformStream();
      ctx.waitUntil(new Blob(["sent"]).stream().pipeTo(writable));
      return new Response(readable, { status });
    });
    const response = await deliver(worker);
    expect([response.status, await response.text()]).toEqual([status, "sent"]);
  });
});
