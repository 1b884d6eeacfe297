import { idempotent, idempotentRun } from "holdfast/idempotency";

// Callers send an Idempotency-Key. Unless you set `scope`, keys are scoped by the Authorization header.
export const POST = idempotent(async (request: Request) => {
  const order = await fetch(`${process.env.SHOP_URL}/orders`, {
    method: "POST",
    // After a 503, a retry runs this again, so the shop must deduplicate. If yours can't, call `commit()` first.
    headers: { "idempotency-key": idempotentRun(request)?.scopedKey ?? "" },
    body: await request.text(),
  });
  const headers = { "content-type": order.headers.get("content-type") ?? "application/json" };
  return new Response(order.body, { status: order.status, headers });
});
