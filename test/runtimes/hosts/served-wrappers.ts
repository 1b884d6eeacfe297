import { vercelCron, withQStash, withVercelCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { idempotent } from "../../../packages/sdk/http/fetch/idempotent.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { listen } from "../../http/hono-server.ts";

// Passes the wrapper that's named on the command line directly to `Deno.serve` or `Bun.serve`.

const [wrapperName = "", envJson = "{}"] = process.argv.slice(2);
const store = memoryStore();
const env = JSON.parse(envJson);

const RESPONSES: Readonly<Record<string, () => Response>> = {
  "short JSON": () => Response.json("paid"),
  "a JSON stream that stopped before its first row": () =>
    new Response(
      new ReadableStream({
        start(body) {
          for (const part of ["[", "]"]) body.enqueue(new TextEncoder().encode(part));
          body.close();
        },
      }),
      { headers: { "content-type": "application/json" } },
    ),
  "a CSV stream that stopped after its header": () =>
    new Response(new Blob(["id\n"]).stream().pipeThrough(new TransformStream()), {
      headers: { "content-type": "text/csv" },
    }),
};

/** Prints a line for each run. */
async function placeOrder(request: Request, serverInfo?: unknown): Promise<Response> {
  if (request.headers.has("x-will-disconnect")) {
    console.log("waiting for the disconnect");
    await new Promise((resolve) => request.signal.addEventListener("abort", resolve));
    // Let the server finish closing the request.
    await new Promise((resolve) => setTimeout(resolve));
  }
  console.log(`ran with ${await request.text().catch(String)} and an ${typeof serverInfo}`);
  return (RESPONSES[request.headers.get("x-response") ?? ""] ?? (() => new Response("ordered")))();
}

const WRAPPERS = {
  idempotent: idempotent(placeOrder, { store, scope: () => "ann", waitMs: 10_000 }),
  vercelCron: vercelCron("order", (_, request, serverInfo?: unknown) => placeOrder(request, serverInfo), {
    store,
    env,
  }),
  withVercelCron: withVercelCron("order", placeOrder, { store, env }),
  withQStash: withQStash("order", placeOrder, { store, env, overlap: "allow" }),
};

listen({ fetch: WRAPPERS[wrapperName as keyof typeof WRAPPERS] });
