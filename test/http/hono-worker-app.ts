import { Hono } from "hono";
import { streamText } from "hono/streaming";
import { restStore } from "../../packages/sdk/core/index.ts";
import { type IdempotentRun, idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";

// A Worker that receives its bindings with each request, as in production.

interface Env {
  Bindings: { GATEWAY_URL: string; TOKEN: string; EFFECTS_URL: string };
}

const app = new Hono<Env>();
const store = (c: { env: Env["Bindings"] }) => restStore({ url: c.env.GATEWAY_URL, token: c.env.TOKEN });

app.use(
  "/payments",
  idempotency<Env>({ store, scope: (c) => c.req.header("authorization"), waitMs: 20_000 }),
);
app.post("/payments", async (c) => {
  const effect = await fetch(`${c.env.EFFECTS_URL}/${(c.get("idempotency" as never) as IdempotentRun).key}`, {
    method: "POST",
  });
  return c.json({ effect: await effect.text(), body: await c.req.json() }, 201);
});

app.post(
  "/slowly",
  lockRoute("slowly", { store, ttlMs: 2000 }, (c) =>
    streamText(c, async (stream) => {
      await stream.write("begun ");
      await fetch(`${c.env.EFFECTS_URL}/slow`, { method: "POST" });
      await stream.write("ended");
    }),
  ),
);

export default app;
