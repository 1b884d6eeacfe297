import { Hono } from "hono";
import { createLocks, lockedResponse } from "../../packages/sdk/core/index.ts";
import { lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

/** What happens to an endless body. A stalled reader stops after the first chunk. */
export interface Backlog {
  readonly wrapper: "lockedResponse" | "lockRoute";
  readonly chunkBytes: number;
  readonly reader: "unread" | "stalled";
}

const HOLD_MS = 240_000;

/** Keeps the bodies from being garbage-collected. */
const responses: Response[] = [];
let chunks = 0;

async function respond({ wrapper, chunkBytes }: Backlog): Promise<Response> {
  // The request stays open, so it needs no help from `waitUntil`.
  const locks = createLocks({ store: memoryStore(), waitUntil: () => {} });
  const pull = (body: ReadableStreamDefaultController) => {
    chunks++;
    body.enqueue(new Uint8Array(chunkBytes).fill(1));
  };
  const handler = () => new Response(new ReadableStream({ pull }));
  if (wrapper === "lockedResponse") return lockedResponse(locks, "export", handler);
  return new Hono().get("/", lockRoute("export", { locks }), handler).request("/");
}

export default new Hono()
  .get("/progress", (c) => c.json({ bodies: responses.length, chunks }))
  .post("/backlog", async (c) => {
    const backlog = await c.req.json<Backlog>();
    const response = await respond(backlog);
    if (backlog.reader === "stalled") await response.body?.getReader().read();
    responses.push(response);
    // In a Worker, a body's timers end with its request.
    await new Promise((resolve) => setTimeout(resolve, HOLD_MS));
    return c.body(null);
  });
