import { setTimeout as sleep } from "node:timers/promises";
import { Hono } from "hono";
import { createLocks, lockedResponse } from "../../packages/sdk/core/index.ts";
import { lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

/** What happens to an endless body. A stalled reader stops after the first chunk. */
export interface UnreadBodyOptions {
  readonly wrapper: "lockedResponse" | "lockRoute";
  readonly chunkBytes: number;
  readonly reader: "unread" | "stalled";
}

const KEEP_REQUEST_OPEN_MS = 240_000;

/** Keeps the bodies from being garbage-collected. */
const retainedResponses: Response[] = [];
let chunks = 0;

async function createLockedResponse({ wrapper, chunkBytes }: UnreadBodyOptions): Promise<Response> {
  // The request stays open, so it needs no help from `waitUntil`.
  const locks = createLocks({ store: memoryStore(), waitUntil: () => {} });
  const pull = (controller: ReadableStreamDefaultController) => {
    chunks++;
    controller.enqueue(new Uint8Array(chunkBytes).fill(1));
  };
  const handler = () => new Response(new ReadableStream({ pull }));
  if (wrapper === "lockedResponse") return lockedResponse(locks, "export", handler);
  return new Hono().get("/", lockRoute("export", { locks }, handler)).request("/");
}

export default new Hono()
  .get("/progress", (c) => c.json({ bodies: retainedResponses.length, chunks }))
  .post("/backlog", async (c) => {
    const bodyOptions = await c.req.json<UnreadBodyOptions>();
    const response = await createLockedResponse(bodyOptions);
    if (bodyOptions.reader === "stalled") await response.body?.getReader().read();
    retainedResponses.push(response);
    // In a Worker, a body's timers end with its request.
    await sleep(KEEP_REQUEST_OPEN_MS);
    return c.body(null);
  });
