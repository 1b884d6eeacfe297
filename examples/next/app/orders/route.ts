import { idempotent } from "holdfast/idempotency";

// Callers send an Idempotency-Key. Unless you set `scope`, keys are scoped by the Authorization header.
export const POST = idempotent(async (request: Request) => {
  const order = await fetch(`${process.env.SHOP_URL}/orders`, { method: "POST", body: await request.text() });
  const headers = { "content-type": order.headers.get("content-type") ?? "application/json" };
  return new Response(order.body, { status: order.status, headers });
});
