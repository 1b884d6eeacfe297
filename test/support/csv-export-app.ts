import { getRequestListener } from "@hono/node-server";
import { Hono } from "hono";
import { type Locks, lockedResponse } from "../../packages/sdk/core/index.ts";
import { lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { type RunningServer, serve } from "./http-server.ts";

/** One chunk per row, which is the worst case for anything that handles each chunk. */
function exportRows(rowCount: number): Response {
  const encoder = new TextEncoder();
  let rowNumber = 0;
  return new Response(
    new ReadableStream({
      pull: (controller) =>
        rowNumber++ < rowCount
          ? controller.enqueue(encoder.encode(`${rowNumber},2026-01-01,19.99,paid\n`))
          : controller.close(),
    }),
  );
}

/** Serves the same CSV export at `/unwrapped`, `/lockedResponse`, and `/lockRoute`. */
export function serveExport(locks: Locks, rowCount: number): Promise<RunningServer> {
  const handler = () => exportRows(rowCount);
  const app = new Hono()
    .get("/unwrapped", handler)
    .get("/lockedResponse", () => lockedResponse(locks, "export", handler))
    .get("/lockRoute", lockRoute("export", { locks }, handler));
  // Replacing the global `Response` would affect everything else in the process.
  return serve(getRequestListener(app.fetch, { overrideGlobalObjects: false }));
}
