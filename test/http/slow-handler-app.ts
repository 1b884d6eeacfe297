import { type Context, Hono } from "hono";
import { HTTPException } from "hono/http-exception";
import { stream, streamText } from "hono/streaming";
import { timeout } from "hono/timeout";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";

// An app whose handlers finish after the client receives a 504. It runs in any runtime, because each server has its own
// `Response` and treats a sent one differently. The test passes its server URLs in headers.

const TIMEOUT_MS = 100;
const store = (c: Context) =>
  restStore({ url: c.req.header("x-gateway") ?? "", token: c.req.header("x-token") ?? "" });

/** Reports this checkpoint to the test and waits for permission to continue. */
async function reachCheckpoint(c: Context, checkpoint: string): Promise<void> {
  await (await fetch(`${c.req.header("x-points")}/${checkpoint}`)).text();
}

const RESPONDERS: Readonly<Record<string, (c: Context) => Response>> = {
  json: (c) => c.json("paid", 201),
  redirect: (c) => c.redirect("/paid", 303),
  refusal: (c) => c.text("not now", 429),
  exception() {
    throw new HTTPException(402, { res: new Response("declined") });
  },
  error() {
    throw new Error("broken");
  },
  stream: (c) => writeSlowly(c, stream),
  streamText: (c) => writeSlowly(c, streamText),
};

function writeSlowly(c: Context, respond: typeof stream): Response {
  return respond(c, async (body) => {
    for (let part = 0; part < 10; part++) await body.write("x".repeat(40_000));
    await reachCheckpoint(c, "written");
  });
}

async function handler(c: Context): Promise<Response> {
  const responder = RESPONDERS[c.req.header("x-ending") ?? ""];
  if (!responder) return c.text("ran");
  await reachCheckpoint(c, "begun");
  return responder(c);
}

function createRoutes(): Hono {
  const idempotencyOptions = { store, scope: () => "ann", waitMs: 20_000 };
  const name = (c: Context) => c.req.header("idempotency-key") ?? "";
  return (
    new Hono()
      // On @hono/node-server, a late `streamText()` throws if the body that was sent was a stream.
      .onError(async (error, c) =>
        error instanceof HTTPException
          ? c.text(await error.getResponse().text(), error.status)
          : c.text(error.message, 500),
      )
      .post("/key/timeoutMs", idempotency({ ...idempotencyOptions, timeoutMs: TIMEOUT_MS }), handler)
      .post("/key/timeout", idempotency(idempotencyOptions), timeout(TIMEOUT_MS), handler)
      .post("/lock/timeoutMs", lockRoute(name, { store, timeoutMs: TIMEOUT_MS }, handler))
      .post("/lock/timeout", timeout(TIMEOUT_MS), lockRoute(name, { store }, handler))
  );
}

export default createRoutes().route("/mounted", createRoutes());
