import { idempotent } from "holdfast/idempotency";

// Callers send an Idempotency-Key. Without the option `scope`, their Authorization header keeps their keys apart.
export const POST = idempotent(async (request: Request) => {
  const order = await fetch(`${process.env.SHOP_URL}/orders`, { method: "POST", body: await request.text() });
  const headers = { "content-type": order.headers.get("content-type") ?? "application/json" };
  return new Response(order.body, { status: order.status, headers });
});
